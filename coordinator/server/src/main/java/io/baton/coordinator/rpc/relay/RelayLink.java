package io.baton.coordinator.rpc.relay;

import io.baton.internal.v1.RelayFrame;
import io.baton.internal.v1.RelayGrpc;
import io.baton.tls.Dialer;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A connection to another coordinator's Raft port, which all calls that are relayed there share. It
 * shares neither a socket nor a thread with this coordinator's Ratis. Thread-safe, but only one
 * thread may call {@link #tick}.
 */
final class RelayLink {
  /** Limits what is buffered for a slow client, and how long a backup delays other frames. */
  private static final int WINDOW_BYTES = 256 << 10;

  private final ManagedChannel channel;
  private final Set<RelayingCall<?, ?>> calls = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean responded = new AtomicBoolean();
  private final LinkSilence silence = new LinkSilence();

  RelayLink(Dialer dialer, String address) {
    channel =
        dialer.open(
            NettyChannelBuilder.forTarget(address)
                .proxyDetector(target -> null)
                .directExecutor()
                .disableRetry()
                .flowControlWindow(WINDOW_BYTES)
                .maxInboundMessageSize(Integer.MAX_VALUE));
  }

  /** Returns the mutable set of the calls whose tunnels are open. */
  Set<RelayingCall<?, ?>> calls() {
    return calls;
  }

  ClientCall<RelayFrame, RelayFrame> openTunnel(ClientCall.Listener<RelayFrame> listener) {
    // In the client's context, its disconnect would cancel the tunnel, like a failure of the relay.
    Context previous = Context.ROOT.attach();
    try {
      ClientCall<RelayFrame, RelayFrame> tunnel =
          channel.newCall(RelayGrpc.getTunnelMethod(), CallOptions.DEFAULT);
      tunnel.start(listener, new Metadata());
      return tunnel;
    } finally {
      Context.ROOT.detach(previous);
    }
  }

  void onResponse() {
    responded.set(true);
  }

  /**
   * Returns whether the link is still worth keeping. One that has failed to connect is not, because
   * gRPC would wait ever longer before it tries again.
   */
  boolean tick() {
    LinkSilence.Action action = silence.tick(responded.getAndSet(false), !calls.isEmpty());
    if (action == LinkSilence.Action.PING) {
      openTunnel(new PingListener()).halfClose();
    }
    return action != LinkSilence.Action.CLOSE
        && channel.getState(false) != ConnectivityState.TRANSIENT_FAILURE;
  }

  boolean isClosed() {
    return channel.isShutdown();
  }

  /** Closes the connection, which fails its calls. */
  void close() {
    channel.shutdownNow();
  }

  private final class PingListener extends ClientCall.Listener<RelayFrame> {
    @Override
    public void onClose(Status status, Metadata trailers) {
      if (status.isOk() || status.getCode() == Status.Code.UNIMPLEMENTED) {
        onResponse();
      }
    }
  }
}
