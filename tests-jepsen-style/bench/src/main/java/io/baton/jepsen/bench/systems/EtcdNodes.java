package io.baton.jepsen.bench.systems;

import com.google.protobuf.ByteString;
import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.ElectionPair;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.IdleMembers;
import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.bench.LockService;
import io.baton.jepsen.bench.ServerProcesses;
import io.baton.jepsen.bench.SessionSet;
import io.baton.jepsen.bench.WatcherSet;
import io.baton.jepsen.bench.membership.Roster;
import io.baton.jepsen.bench.uptime.ElectionService;
import io.baton.jepsen.bench.uptime.Holder;
import io.baton.jepsen.bench.uptime.Workers;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.testing.FreePorts;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An etcd cluster with default settings that runs the {@link EtcdProgram}. */
public final class EtcdNodes implements ElectionService {
  /** The TTL of a member's session, equal to Baton's default. */
  static final long TTL_SECONDS = 5;

  private static final int ATTEMPT_TIMEOUT_SECONDS = 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Path directory = TemporaryDirectories.create("baton-etcd.");
  private final List<Integer> ports = FreePorts.free(2 * ServerProcesses.COUNT);
  private final ServerProcesses processes = new ServerProcesses("etcd", directory, this::command);

  private List<String> command(int node) {
    String peers =
        IntStream.range(0, ServerProcesses.COUNT)
            .mapToObj(i -> "n" + i + "=" + peerUrl(i))
            .collect(Collectors.joining(","));
    return List.of(
        EtcdProgram.PATH,
        "--name=n" + node,
        "--data-dir=" + directory.resolve("n" + node),
        "--listen-client-urls=http://" + address(node),
        "--advertise-client-urls=http://" + address(node),
        "--listen-peer-urls=" + peerUrl(node),
        "--initial-advertise-peer-urls=" + peerUrl(node),
        "--initial-cluster=" + peers,
        "--logger=zap",
        "--log-level=error");
  }

  private String peerUrl(int node) {
    return "http://127.0.0.1:" + ports.get(ServerProcesses.COUNT + node);
  }

  /** Returns the client address of the given node. */
  String address(int node) {
    return "127.0.0.1:" + ports.get(node % ServerProcesses.COUNT);
  }

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public String version() {
    return EtcdProgram.version();
  }

  @Override
  public void start() {
    processes.start();
  }

  @Override
  public void kill() {
    processes.kill();
  }

  @Override
  public void kill(int node) {
    processes.kill(node);
  }

  @Override
  public ProcessSuspension freeze(int node) {
    return processes.freeze(node);
  }

  @Override
  public int leader() throws InterruptedException {
    return Await.value(
        "etcd's leader",
        TIMEOUT,
        () -> IntStream.range(0, ServerProcesses.COUNT).filter(this::isLeader).boxed().findFirst());
  }

  private boolean isLeader(int node) {
    return query(
        node,
        channel -> {
          StatusResponse status =
              MaintenanceGrpc.newBlockingStub(channel)
                  .withDeadlineAfter(ATTEMPT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                  .status(StatusRequest.getDefaultInstance());
          return status.getLeader() == status.getHeader().getMemberId();
        });
  }

  @Override
  public List<Long> pids() {
    return processes.pids();
  }

  @Override
  public boolean acceptsWrites() {
    return isServing(0);
  }

  @Override
  public boolean isServing(int node) {
    return query(
        node,
        channel -> {
          var _ =
              KVGrpc.newBlockingStub(channel)
                  .withDeadlineAfter(ATTEMPT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                  .put(put(key(), 1));
          return true;
        });
  }

  private boolean query(int node, Predicate<ManagedChannel> check) {
    ManagedChannel channel = GrpcCalls.channel(address(node));
    try {
      return check.test(channel);
    } catch (StatusRuntimeException notUp) {
      return false;
    } finally {
      channel.shutdownNow();
    }
  }

  static ByteString key() {
    return bytes("k-" + UUID.randomUUID());
  }

  public static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  static PutRequest put(ByteString key, long value) {
    return PutRequest.newBuilder()
        .setKey(key)
        .setValue(ByteString.copyFromUtf8("value-" + value))
        .build();
  }

  @Override
  public LoadClients connect(int count, Duration attemptTimeout) {
    return new EtcdClients(this, count, attemptTimeout);
  }

  @Override
  public WatcherSet connectWatchers(int watchers) throws InterruptedException {
    return new EtcdWatchers(this, watchers);
  }

  @Override
  public LockService connectLocks(int clients) throws InterruptedException {
    return new EtcdLocks(this, clients);
  }

  @Override
  public Candidacy createElections(int count, int ttlMillis) throws InterruptedException {
    return Candidacy.of(name(), List.of(address(leader())), count, ttlMillis);
  }

  @Override
  public Holder startHolder(int ttlMillis) throws InterruptedException {
    return new EtcdHolder(this, ttlMillis);
  }

  @Override
  public Workers createWorkers(int ttlMillis, Duration maxSilence) throws InterruptedException {
    return new EtcdWorkers(createElections(1, ttlMillis));
  }

  @Override
  public int clientPort(int node) {
    return ports.get(node);
  }

  @Override
  public int shortestTtlMillis() {
    return 2_000;
  }

  @Override
  public ElectionPair startElectionPair() {
    return new EtcdElection(this);
  }

  /** Joins members that each have a connection, a lease, and a key attached to that lease. */
  @Override
  public IdleMembers join(int members) {
    List<EtcdSession> sessions = new ArrayList<>();
    List<CompletableFuture<?>> joined = new ArrayList<>();
    for (int i = 0; i < members; i++) {
      EtcdSession session = new EtcdSession(GrpcCalls.channel(address(i)), TTL_SECONDS);
      sessions.add(session);
      joined.add(session.join());
    }
    joined.forEach(CompletableFuture::join);
    return new IdleMembers() {
      @Override
      public int lostSessions() {
        return (int) sessions.stream().filter(EtcdSession::isLost).count();
      }

      @Override
      public void close() {
        sessions.forEach(EtcdSession::close);
      }
    };
  }

  @Override
  public SessionSet createSessions(int size) {
    return new EtcdSessions(
        this, "sessions-" + UUID.randomUUID() + "/", size, EtcdSessions.TTL_SECONDS);
  }

  @Override
  public Roster createRoster(int clients) {
    return new EtcdRoster(this, clients);
  }

  /** Grants a new lease. */
  static CompletableFuture<Long> lease(ManagedChannel channel, long ttlSeconds) {
    return GrpcCalls.response(
            LeaseGrpc.newFutureStub(channel)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build()))
        .thenApply(granted -> granted.getID());
  }

  @Override
  public void close() {
    processes.close();
  }
}
