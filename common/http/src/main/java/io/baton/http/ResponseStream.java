package io.baton.http;

import java.util.concurrent.CompletionStage;

/** The body of a streaming response, such as server-sent events. Thread-safe; no method blocks. */
public interface ResponseStream {
  /**
   * Sends a chunk. Callers should wait for each write to complete before the next, so that nothing
   * is queued for a slow client. If a chunk cannot be sent within the port's timeout, the stream is
   * closed.
   *
   * @return a stage that completes with true if the chunk was sent, or with false if the stream is
   *     closed
   */
  CompletionStage<Boolean> write(String text);

  /** Runs the callback once the stream is closed by either side, even if it is already closed. */
  void onClose(Runnable callback);

  /** Closes the stream. */
  void end();
}
