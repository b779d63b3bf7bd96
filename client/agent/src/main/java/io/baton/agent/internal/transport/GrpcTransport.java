package io.baton.agent.internal.transport;

import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.connection.internal.ConnectionPool;
import io.baton.proto.v1.PeerCheck;
import io.grpc.Metadata;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Carries the session stream to a coordinator over gRPC, on the best route to it. */
public final class GrpcTransport implements SessionTransport, Connections {
  private final CoordinatorChannels channels;
  private final LeaderWatches watches;
  private final Executor outbox;
  private final SessionStream.Receiver receiver;

  /** Supplies the probe results that the stream with the given number has not carried yet. */
  private final LongFunction<List<PeerCheck>> peerChecks;

  private volatile @Nullable SessionStream stream;
  private volatile String cluster = "";

  public GrpcTransport(
      CoordinatorChannels channels,
      LeaderWatches watches,
      Executor outbox,
      SessionStream.Receiver receiver,
      LongFunction<List<PeerCheck>> peerChecks) {
    this.peerChecks = peerChecks;
    this.channels = channels;
    this.watches = watches;
    this.outbox = outbox;
    this.receiver = receiver;
  }

  @Override
  public void open(long number, String address, OutboundMessage.Open open) {
    try {
      closeCurrent();
      cluster = open.clusterId();
      Metadata headers = ConnectionPool.relayHeaders();
      headers.merge(channels.agentHeaders());
      SessionStream opened =
          SessionStream.open(number, channels.channelTo(routeTo(address)), headers, receiver);
      stream = opened;
      opened.send(open);
    } catch (Error e) {
      channels.errors().record(e);
      throw e;
    }
  }

  @Override
  public void send(long number, Queue<OutboundMessage> messages) {
    SessionStream current = stream;
    if (current == null || current.number() != number) {
      messages.clear();
      return;
    }
    try {
      sendAll(current, messages);
    } catch (Error e) {
      channels.errors().record(e);
      throw e;
    }
  }

  private void sendAll(SessionStream current, Queue<OutboundMessage> messages) {
    try {
      for (OutboundMessage next = messages.poll(); next != null; next = messages.poll()) {
        if (next instanceof OutboundMessage.KeepAlive keepAlive && current.isWelcomed()) {
          cluster = current.cluster();
          current.send(
              keepAlive, watches.routes().unreachable(cluster), peerChecks.apply(current.number()));
        } else {
          current.send(next);
        }
      }
    } finally {
      current.flush();
    }
  }

  @Override
  public void close(long number) {
    SessionStream current = stream;
    if (current != null && current.number() == number) {
      closeCurrent();
    }
  }

  @Override
  public void extend(String address, ExtensionRequest request, Runnable onConfirmed) {
    ExtensionCall.start(channels.channelTo(routeTo(address)), request, onConfirmed);
  }

  @Override
  public void stop() {
    closeCurrent();
  }

  private void closeCurrent() {
    SessionStream current = stream;
    stream = null;
    if (current != null) {
      current.close();
    }
  }

  // ------------------------------------------------------------------ called on any thread

  @Override
  public Connections connections() {
    return this;
  }

  @Override
  public String routeTo(String address) {
    return watches.routeTo(cluster, address);
  }

  @Override
  public boolean isConnected(String address) {
    return channels.isConnected(routeTo(address));
  }

  @Override
  public String coordinatorAt(String address) {
    return watches.routes().coordinatorAt(routeTo(address));
  }

  @Override
  public boolean isRelayed() {
    SessionStream current = stream;
    return current != null && current.isRelayed();
  }

  @Override
  public void check(long timeoutNanos) {
    outbox.execute(() -> {
      watches.check(timeoutNanos);
      SessionStream current = stream;
      if (current != null && current.isOnReplacedConnection()) {
        receiver.ended(
            current.number(), new StreamCloseReason.Broken("no response on the connection"));
      }
    });
  }
}
