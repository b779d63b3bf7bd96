package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.SessionSet;
import io.baton.jepsen.bench.membership.Roster;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.KeepAlive;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.tls.Dialer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sessions of members that never become ready. Each has its own stream, and the streams share a few
 * connections to one server that implements Baton's protocol.
 */
final class BatonSessions implements SessionSet {
  private static final int CONNECTIONS = 16;
  static final int TTL_MILLIS = 3_000;

  private final String group;
  private final int ttlMillis;
  private final SessionCounter left;
  private final List<ManagedChannel> channels;
  private final List<SessionCall> members;

  /** Counts the sessions that are alive on the servers. */
  interface SessionCounter {
    int now() throws InterruptedException;
  }

  BatonSessions(String server, String group, int size, int ttlMillis, SessionCounter left) {
    this.ttlMillis = ttlMillis;
    this.group = group;
    this.left = left;
    channels = Stream.generate(() -> GrpcCalls.channel(server)).limit(CONNECTIONS).toList();
    members = IntStream.range(0, size).mapToObj(SessionCall::new).toList();
  }

  private final class SessionCall implements StreamObserver<CoordinatorMessage> {
    private final int number;
    private final CompletableFuture<Void> joined = new CompletableFuture<>();
    private final AtomicLong keepalives = new AtomicLong();
    private volatile CompletableFuture<Void> renewed = CompletableFuture.completedFuture(null);
    private StreamObserver<AgentMessage> stream = new NoOpStream();
    private volatile @Nullable Throwable end;

    SessionCall(int number) {
      this.number = number;
    }

    CompletableFuture<?> open() {
      Metadata headers = new Metadata();
      headers.put(Dialer.RELAY, "true"); // as an agent does
      stream =
          SessionServiceGrpc.newStub(channels.get(number % CONNECTIONS))
              .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
              .session(this);
      Open open =
          Open.newBuilder()
              .setProtocolMin(1)
              .setProtocolMax(1)
              .setAgentId(UUID.randomUUID().toString())
              .setStreamNumber(1)
              .build();
      stream.onNext(AgentMessage.newBuilder().setOpen(open).build());
      return joined;
    }

    private void join() {
      Join join =
          Join.newBuilder()
              .setJoinId(1)
              .setGroup(group)
              .setMember("m" + number)
              .setAddress(Roster.ADDRESS)
              .setIncarnation(UUID.randomUUID().toString())
              .setReadiness(Readiness.READINESS_SYNCING)
              .build();
      stream.onNext(AgentMessage.newBuilder().setJoin(join).build());
    }

    CompletableFuture<?> renew() {
      if (!joined.isDone()) {
        return joined;
      }
      CompletableFuture<Void> response = new CompletableFuture<>();
      renewed = response;
      Throwable failure = end;
      if (failure != null) {
        response.completeExceptionally(failure);
        return response;
      }
      KeepAlive keepalive = KeepAlive.newBuilder().setNumber(keepalives.incrementAndGet()).build();
      synchronized (this) {
        stream.onNext(AgentMessage.newBuilder().setKeepAlive(keepalive).build());
      }
      return response;
    }

    @Override
    public void onNext(CoordinatorMessage message) {
      if (message.hasWelcome()) {
        join();
      } else if (message.hasJoinAnswer()) {
        joined.complete(null);
      } else if (message.hasAck() && message.getAck().getNumber() == keepalives.get()) {
        renewed.complete(null);
      } else if (message.hasSessionGone()) {
        onError(new IllegalStateException("the session has expired"));
      }
    }

    @Override
    public void onError(Throwable cause) {
      end = cause;
      joined.completeExceptionally(cause);
      renewed.completeExceptionally(cause);
    }

    @Override
    public void onCompleted() {}
  }

  /** A no-op placeholder, so that a session's stream is never null. */
  private static final class NoOpStream implements StreamObserver<AgentMessage> {
    @Override
    public void onNext(AgentMessage message) {}

    @Override
    public void onError(Throwable end) {}

    @Override
    public void onCompleted() {}
  }

  @Override
  public int size() {
    return members.size();
  }

  @Override
  public long ttlMillis() {
    return ttlMillis;
  }

  @Override
  public CompletableFuture<?> join(int session) {
    return members.get(session).open();
  }

  @Override
  public CompletableFuture<?> renew(int session) {
    return members.get(session).renew();
  }

  @Override
  public int remaining() throws InterruptedException {
    return left.now();
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
