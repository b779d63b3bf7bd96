package io.baton.agent.internal.transport;

import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.extension.ExtensionRequest;

/**
 * Carries an agent's session stream. Only the newest stream is open; calls for an earlier one are
 * ignored. All methods run on the agent's outbox, one at a time.
 */
public interface SessionTransport {
  /** Closes the current stream, opens a new one, and sends its first message. */
  void open(long number, String address, OutboundMessage.Open open);

  void send(long number, OutboundMessage message);

  void close(long number);

  /** Asks a coordinator for an extension. This needs no stream. */
  default void extend(String address, ExtensionRequest request, Runnable onConfirmed) {}

  /** Closes a stream that has stopped responding. Its connection must not be reused. */
  default void abandon(long number) {
    close(number);
  }

  /** Frees the transport's resources, because the agent has shut down. */
  default void stop() {}
}
