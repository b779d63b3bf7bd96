package io.baton.agent.internal.transport;

import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import org.jspecify.annotations.Nullable;

/** Carries the session stream to a coordinator over gRPC. */
public final class GrpcTransport implements SessionTransport {
  private final CoordinatorChannels channels;
  private final SessionStream.Receiver receiver;
  private @Nullable SessionStream stream;
  private String streamAddress = "";

  public GrpcTransport(CoordinatorChannels channels, SessionStream.Receiver receiver) {
    this.channels = channels;
    this.receiver = receiver;
  }

  @Override
  public void open(long number, String address, OutboundMessage.Open open) {
    try {
      closeCurrent();
      stream =
          SessionStream.open(
              number, channels.channelTo(address), channels.agentHeaders(), receiver);
      streamAddress = address;
      stream.send(open);
    } catch (Error e) {
      channels.errors().record(e);
      throw e;
    }
  }

  @Override
  public void send(long number, OutboundMessage message) {
    if (stream != null && stream.number() == number) {
      try {
        stream.send(message);
      } catch (Error e) {
        channels.errors().record(e);
        throw e;
      }
    }
  }

  @Override
  public void close(long number) {
    if (stream != null && stream.number() == number) {
      closeCurrent();
    }
  }

  @Override
  public void abandon(long number) {
    if (stream != null && stream.number() == number) {
      closeCurrent();
      channels.reconnectAfterTimeout(streamAddress, System.nanoTime());
    }
  }

  @Override
  public void extend(String address, ExtensionRequest request, Runnable onConfirmed) {
    ExtensionCall.start(channels.channelTo(address), request, onConfirmed);
  }

  private void closeCurrent() {
    SessionStream current = stream;
    stream = null;
    if (current != null) {
      current.close();
    }
  }
}
