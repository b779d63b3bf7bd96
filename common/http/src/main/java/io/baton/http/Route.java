package io.baton.http;

import java.util.concurrent.CompletionStage;

/**
 * A page that may answer later, and with any type. It is shown to everybody, unless it looks at
 * {@link RouteRequest#provenName} or is {@linkplain PageAuthorizer#restrict restricted}.
 */
public interface Route {
  /**
   * Called on the port's thread: must not block. Any thread may complete the answer, within the
   * port's limit; one that fails is a 500.
   */
  CompletionStage<RouteResponse> answer(RouteRequest request);
}
