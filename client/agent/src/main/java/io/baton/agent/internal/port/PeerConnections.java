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
 * Limits the connections to the peer port, because they use the service's file descriptors. <p>A connection is unverified until it has received a response, which requires approval by the {@link PeerAuthorizer}. Unverified connections have a short timeout and a separate limit, so they never displace a member's connection. Thread-safe.
 */
final class PeerConnections implements ServerInterceptor {
  static final int STRANGERS = 256;
  static final int MEMBERS = 1_024;

  /**
   * The time allowed from accepting a connection until its first response.
   */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private final ConnectionLimiter<Visit> strangers;
  private final ConnectionLimiter<Visit> members;
  private final Duration patience;
  private final Audit audit;
  private final Map<Ends, Visit> open = new ConcurrentHashMap<>();

  /**
   * The two addresses of a connection, which are all that a gRPC call exposes about it.
   */
  private record Ends(@Nullable SocketAddress remote, @Nullable SocketAddress local) {}

  private record Visit(Channel channel, String from) {}

  PeerConnections(int strangers, int members, Duration patience, Audit audit) {
    this.strangers = new ConnectionLimiter<>(Integer.MAX_VALUE, strangers);
    this.members = new ConnectionLimiter<>(Integer.MAX_VALUE, members);
    this.patience = patience;
    this.audit = audit;
  }

  /**
   * Registers a newly accepted connection. Must be called on the connection's event loop.
   */
  void admit(Channel channel) {
    Ends ends = new Ends(channel.remoteAddress(), channel.localAddress());
    Visit visit = new Visit(channel, Audit.host(ends.remote()));
    open.put(ends, visit);
    strangers
        .enter(visit.from(), visit)
        .ifPresent(oldest -> refuse(oldest, "too many unverified connections"));
    Future<?> end =
        channel
            .eventLoop()
            .schedule(() -> timeIsUp(visit), patience.toMillis(), TimeUnit.MILLISECONDS);
    var unused =
        channel
            .closeFuture()
            .addListener(
                closed -> {
                  end.cancel(false);
                  open.remove(ends, visit);
                  left(visit);
                });
  }

  private void timeIsUp(Visit visit) {
    if (strangers.leave(visit.from(), visit)) {
      refuse(visit, "no authorized request within " + patience.toSeconds() + " s");
    }
  }

  private synchronized void answered(Visit visit) {
    if (strangers.leave(visit.from(), visit)) {
      members
          .enter(visit.from(), visit)
          .ifPresent(oldest -> refuse(oldest, "too many connections from members"));
    }
  }

  private synchronized void left(Visit visit) {
    strangers.leave(visit.from(), visit);
    members.leave(visit.from(), visit);
  }

  /**
   * Closes a connection from the head of its pipeline, because gRPC would wait for the other side to finish its calls.
   */
  private void refuse(Visit visit, String why) {
    audit.refused("", visit.from(), "connect to the peer port", why);
    Channel channel = visit.channel();
    channel
        .eventLoop()
        .execute(
            () -> {
              var first = channel.pipeline().firstContext();
              var unused = first == null ? channel.close() : first.close();
            });
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    Visit visit =
        open.get(
            new Ends(
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)));
    return next.startCall(
        new SimpleForwardingServerCall<>(call) {
          @Override
          public void sendMessage(A answer) {
            if (visit != null) {
              answered(visit);
            }
            super.sendMessage(answer);
          }
        },
        headers);
  }
}
