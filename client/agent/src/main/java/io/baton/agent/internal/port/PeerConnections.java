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
 * Bounds the connections where members ask each other, since their descriptors are the service's. A
 * connection is a stranger's until it was answered, which takes the {@link PeerAuthorizer}'s
 * consent. Strangers have little time, and a room of their own: they never close a member's.
 * Thread-safe.
 */
final class PeerConnections implements ServerInterceptor {
  static final int STRANGERS = 256;
  static final int MEMBERS = 1_024;

  /** From the connection to its first answer. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private final ConnectionLimiter<Visit> strangers;
  private final ConnectionLimiter<Visit> members;
  private final Duration patience;
  private final Audit audit;
  private final Map<Ends, Visit> open = new ConcurrentHashMap<>();

  /** All that a call knows of its connection. */
  private record Ends(@Nullable SocketAddress remote, @Nullable SocketAddress local) {}

  private record Visit(Channel channel, String from) {}

  PeerConnections(int strangers, int members, Duration patience, Audit audit) {
    this.strangers = new ConnectionLimiter<>(Integer.MAX_VALUE, strangers);
    this.members = new ConnectionLimiter<>(Integer.MAX_VALUE, members);
    this.patience = patience;
    this.audit = audit;
  }

  /** Counts one that was just accepted, on its event loop. */
  void admit(Channel channel) {
    Ends ends = new Ends(channel.remoteAddress(), channel.localAddress());
    Visit visit = new Visit(channel, Audit.host(ends.remote()));
    open.put(ends, visit);
    strangers
        .enter(visit.from(), visit)
        .ifPresent(oldest -> refuse(oldest, "too many connections of strangers"));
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
      refuse(visit, "it has not asked as a member within " + patience.toSeconds() + " s");
    }
  }

  private synchronized void answered(Visit visit) {
    if (strangers.leave(visit.from(), visit)) {
      members
          .enter(visit.from(), visit)
          .ifPresent(oldest -> refuse(oldest, "too many connections of members"));
    }
  }

  private synchronized void left(Visit visit) {
    strangers.leave(visit.from(), visit);
    members.leave(visit.from(), visit);
  }

  /** From the pipeline's head: gRPC would wait for the other side to end its calls. */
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
