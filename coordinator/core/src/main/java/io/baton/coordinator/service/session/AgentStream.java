package io.baton.coordinator.service.session;

import io.baton.coordinator.service.RequestFailure;

/**
 * The outbound side of one agent's stream. All methods are called on the core thread. They must not
 * block or call back into the service layer before they return.
 */
public interface AgentStream {
  /** Sends a message. Messages are delivered in order. */
  void send(ToAgent message);

  /** Allows the messages that follow to wait for {@link #endBatch}, and to travel together. */
  default void beginBatch() {}

  /** Sends the messages that wait. It may be called after the stream was closed. */
  default void endBatch() {}

  /**
   * Closes the stream with an error, after all earlier messages. The agent then opens a new stream.
   */
  void close(RequestFailure why);
}
