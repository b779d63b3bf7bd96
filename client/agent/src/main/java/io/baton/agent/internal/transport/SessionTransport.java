package io.baton.agent.internal.transport;

import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.agent.internal.protocol.stream.Connections;
import java.util.Queue;

/**
 * Carries an agent's session stream. Only the newest stream is used; calls for an earlier one are
 * ignored. Unless noted, methods run on the agent's outbox, one at a time.
 */
public interface SessionTransport {
  /** Gives up the current stream, opens a new one, and sends its first message. */
  void open(long number, String address, OutboundMessage.Open open);

  /** Takes all messages from a stream's queue, and sends them, together if that is possible. */
  void send(long number, Queue<OutboundMessage> messages);

  void close(long number);

  /** Asks a coordinator for an extension. This needs no stream. */
  default void extend(String address, ExtensionRequest request, Runnable onConfirmed) {}

  /** Returns the state of the connections. May be called on any thread. */
  default Connections connections() {
    return Connections.UNKNOWN;
  }

  /** Frees the transport's resources, because the agent has shut down. */
  default void stop() {}
}
