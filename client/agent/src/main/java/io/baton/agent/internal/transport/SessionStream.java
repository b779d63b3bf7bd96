package io.baton.agent.internal.transport;

import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.grpc.OutboundCodec;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.PeerCheck;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.tls.Dialer;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One session stream to a coordinator. Its methods run on the agent's outbox. Incoming messages are
 * delivered in order on the network thread, so the receiver must not block.
 */
public final class SessionStream {
  /** Receives the messages of a stream, and its closing. */
  public interface Receiver {
    /** Called with the messages that have arrived together, in their order. */
    void received(long streamNumber, List<InboundMessage> messages);

    void ended(long streamNumber, StreamCloseReason closeReason);

    /** Called with the gRPC status of a closed stream, before {@link #ended}. */
    void closedWith(Status status);
  }

  private static final CallOptions ON_NETWORK_THREAD =
      CallOptions.DEFAULT.withExecutor(Runnable::run);

  private final long number;
  private final ClientCall<AgentMessage, CoordinatorMessage> call;
  private final ManagedChannel channel;
  private final MessageBatcher batcher = new MessageBatcher(this::write);
  private boolean closed;
  private volatile boolean acceptsBatches;
  private volatile boolean relayed;
  private volatile @Nullable String cluster;

  private SessionStream(long number, ManagedChannel channel) {
    this.number = number;
    this.channel = channel;
    this.call = channel.newCall(SessionServiceGrpc.getSessionMethod(), ON_NETWORK_THREAD);
  }

  static SessionStream open(
      long number, ManagedChannel channel, Metadata headers, Receiver receiver) {
    SessionStream stream = new SessionStream(number, channel);
    stream.call.start(stream.new Listener(receiver), headers);
    stream.call.request(1);
    return stream;
  }

  long number() {
    return number;
  }

  boolean isWelcomed() {
    return cluster != null;
  }

  /** Returns the cluster that has welcomed the stream. */
  String cluster() {
    return Objects.requireNonNull(cluster);
  }

  boolean isRelayed() {
    return relayed;
  }

  boolean isOnReplacedConnection() {
    return channel.isShutdown();
  }

  /**
   * Sends a keepalive with the IDs of the coordinators that the agent cannot reach, and the results
   * of peer probes.
   */
  void send(
      OutboundMessage.KeepAlive keepAlive, List<String> unreachable, List<PeerCheck> peerChecks) {
    if (unreachable.isEmpty() && peerChecks.isEmpty()) {
      send(keepAlive);
    } else {
      AgentMessage.Builder message = OutboundCodec.encode(keepAlive).toBuilder();
      message.setKeepAlive(
          message.getKeepAlive().toBuilder()
              .addAllUnreachableCoordinators(unreachable)
              .addAllPeerChecks(peerChecks));
      send(message.build());
    }
  }

  /** Adds a message, which is passed to gRPC at the next {@link #flush} at the latest. */
  void send(OutboundMessage message) {
    send(OutboundCodec.encode(message));
  }

  private void send(AgentMessage message) {
    if (acceptsBatches) {
      batcher.add(message);
    } else {
      write(message);
    }
  }

  void flush() {
    batcher.flush();
  }

  /** Passes a message to gRPC, which sends it asynchronously. */
  private void write(AgentMessage message) {
    if (!closed) {
      call.sendMessage(message);
    }
  }

  void close() {
    if (!closed) {
      closed = true;
      call.cancel("the agent closed the stream", null);
    }
  }

  private final class Listener extends ClientCall.Listener<CoordinatorMessage> {
    private final Receiver receiver;
    private final StreamDecoder decoder = new StreamDecoder();

    Listener(Receiver receiver) {
      this.receiver = receiver;
    }

    @Override
    public void onHeaders(Metadata headers) {
      relayed = headers.containsKey(Dialer.RELAYED);
    }

    @Override
    public void onMessage(CoordinatorMessage message) {
      if (message.hasWelcome()) {
        cluster = message.getWelcome().getClusterId();
        acceptsBatches = message.getWelcome().getAcceptsBatches();
      }
      List<InboundMessage> inbound = decoder.decode(message);
      if (!inbound.isEmpty()) {
        receiver.received(number, inbound);
      }
      call.request(1);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      receiver.closedWith(status);
      receiver.ended(number, InboundCodec.closeReason(status, trailers));
    }
  }
}
