package io.baton.http;

import java.util.concurrent.CompletionStage;

/** The body of an answer that goes on, as server-sent events do. Thread-safe; nothing blocks. */
public interface ResponseStream {
  /**
   * Sends more. Who waits for each part before it writes the next queues nothing for a slow reader.
   * A part that is not taken within the port's limit ends the stream.
   *
   * @return whether it was sent; if not, the stream has ended
   */
  CompletionStage<Boolean> write(String text);

  /** Has that run once the stream has ended, whoever ends it; also where it has already. */
  void whenEnded(Runnable ended);

  /** Ends the stream. */
  void end();
}
