package io.baton.http;

import java.util.concurrent.CompletionStage;

/**
 * A page that may answer later, and with any type. It is shown to everybody, unless it looks at
 * {@link Request#provenName} or is {@linkplain PageGuard#restrict restricted}.
 */
public interface Route {
  /**
   * Called on the port's thread: must not block. Any thread may complete the answer, within the
   * port's limit; one that fails is a 500.
   */
  CompletionStage<Reply> answer(Request request);
}
