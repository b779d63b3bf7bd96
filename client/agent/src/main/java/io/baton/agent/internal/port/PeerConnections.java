package io.baton.agent.internal.port;

import io.baton.tls.Audit;
import io.baton.tls.ConnectionLimiter;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections to the peer port, because they use the service's file descriptors.
 *
 * <p>A connection is unverified until it has received a response, which requires approval by the
 * {@link PeerAuthorizer}. Unverified connections have a short timeout and a separate limit, so they
 * never displace a member's connection. Thread-safe.
 */
final class PeerConnections implements ServerInterceptor {
  static final int MAX_UNVERIFIED = 256;
  static final int MAX_VERIFIED = 1_024;

  /** The time allowed from accepting a connection until its first response. */
  static final Duration VERIFICATION_TIMEOUT = Duration.ofSeconds(10);

  private final ConnectionLimiter<Connection> unverified;
  private final ConnectionLimiter<Connection> verified;
  private final Duration verificationTimeout;
  private final Audit audit;
  private final Map<AddressPair, Connection> open = new ConcurrentHashMap<>();

  /** The two addresses of a connection, which are all that a gRPC call exposes about it. */
  private record AddressPair(@Nullable SocketAddress remote, @Nullable SocketAddress local) {}

  private record Connection(Channel channel, String remoteHost) {}

  PeerConnections(int unverified, int verified, Duration verificationTimeout, Audit audit) {
    this.unverified = new ConnectionLimiter<>(Integer.MAX_VALUE, unverified);
    this.verified = new ConnectionLimiter<>(Integer.MAX_VALUE, verified);
    this.verificationTimeout = verificationTimeout;
    this.audit = audit;
  }

  /** Registers a newly accepted connection. Must be called on the connection's event loop. */
  void admit(Channel channel) {
    AddressPair addresses = new AddressPair(channel.remoteAddress(), channel.localAddress());
    Connection connection = new Connection(channel, Audit.host(addresses.remote()));
    open.put(addresses, connection);
    unverified
        .enter(connection.remoteHost(), connection)
        .ifPresent(oldest -> reject(oldest, "too many unverified connections"));
    Future<?> timeoutTask =
        channel
            .eventLoop()
            .schedule(
                () -> onVerificationTimeout(connection),
                verificationTimeout.toMillis(),
                TimeUnit.MILLISECONDS);
    var _ =
        channel
            .closeFuture()
            .addListener(closed -> {
              timeoutTask.cancel(false);
              open.remove(addresses, connection);
              onClosed(connection);
            });
  }

  private void onVerificationTimeout(Connection connection) {
    if (unverified.leave(connection.remoteHost(), connection)) {
      reject(connection, "no authorized request within " + verificationTimeout.toSeconds() + " s");
    }
  }

  private synchronized void markVerified(Connection connection) {
    if (unverified.leave(connection.remoteHost(), connection)) {
      verified
          .enter(connection.remoteHost(), connection)
          .ifPresent(oldest -> reject(oldest, "too many connections from members"));
    }
  }

  private synchronized void onClosed(Connection connection) {
    unverified.leave(connection.remoteHost(), connection);
    verified.leave(connection.remoteHost(), connection);
  }

  /**
   * Closes a connection from the head of its pipeline, because gRPC would wait for the other side
   * to finish its calls.
   */
  private void reject(Connection connection, String reason) {
    audit.refused("", connection.remoteHost(), "connect to the peer port", reason);
    Channel channel = connection.channel();
    channel
        .eventLoop()
        .execute(() -> {
          var first = channel.pipeline().firstContext();
          var _ = first == null ? channel.close() : first.close();
        });
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    Connection connection =
        open.get(
            new AddressPair(
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)));
    return next.startCall(
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void sendMessage(A response) {
            if (connection != null) {
              markVerified(connection);
            }
            super.sendMessage(response);
          }
        },
        headers);
  }
}
