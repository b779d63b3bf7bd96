package io.baton.jepsen.bench.systems;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.bench.BenchmarkMetric;
import io.baton.jepsen.bench.Candidacy;
import io.baton.jepsen.bench.DevServerBenchmark;
import io.baton.jepsen.bench.ElectionPair;
import io.baton.jepsen.bench.GrpcCalls;
import io.baton.jepsen.bench.IdleMembers;
import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.bench.LockService;
import io.baton.jepsen.bench.SessionSet;
import io.baton.jepsen.bench.WatcherSet;
import io.baton.jepsen.bench.membership.Roster;
import io.baton.jepsen.bench.uptime.ElectionService;
import io.baton.jepsen.bench.uptime.Holder;
import io.baton.jepsen.bench.uptime.Workers;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.CoordinatorPlacement;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.WatchRequest;
import io.baton.testing.Programs;
import io.baton.tls.Credentials;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A Baton cluster that runs from an unpacked distribution. */
public final class BatonNodes implements ElectionService {
  static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);
  private static final int SHORTEST_TTL_MILLIS = 1_000;
  private static final int LOCK_TTL_MILLIS = 30_000;
  private static final int PROMOTE_MILLIS = 20_000;

  private final String name;
  private final LocalCluster cluster;

  private final Path home;

  /**
   * Prepares the cluster without starting it. {@code BATON_JAVA_OPTS} applies to all three
   * coordinators.
   */
  public BatonNodes(String name, Path home) {
    this(name, new ClusterPlan(3, home, List.of(), options(), CoordinatorPlacement.LOOPBACK));
  }

  BatonNodes(String name, ClusterPlan plan) {
    this.name = name;
    this.home = plan.home();
    this.cluster = LocalCluster.prepared(plan);
  }

  /** Prepares a cluster whose coordinators run in the given Unix group, which needs root. */
  public static BatonNodes inGroup(String name, Path home, int gid) {
    List<String> prefix = List.of("setpriv", "--regid=" + gid, "--keep-groups");
    CoordinatorPlacement placement =
        ids ->
            CoordinatorPlacement.LOOPBACK.locations(ids).stream()
                .map(location -> location.withPrefix(prefix))
                .toList();
    return new BatonNodes(name, new ClusterPlan(3, home, List.of(), options(), placement));
  }

  static List<String> options() {
    String more = System.getenv().getOrDefault("BATON_JAVA_OPTS", "").strip();
    return more.isEmpty() ? List.of() : List.of(more.split("\\s+"));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String version() {
    return Programs.run(home, List.of(home + "/bin/baton", "version")).replace("baton", "").strip();
  }

  @Override
  public void start() {
    cluster.startAll();
    String credentials = System.getProperty(Credentials.PROPERTY);
    if (credentials != null) {
      // All clients share one certificate, and an admin cannot be a member.
      Programs.run(
          cluster.directory(),
          List.of(
              "env",
              Credentials.VARIABLE + "=" + credentials,
              home.resolve("bin/baton").toString(),
              "access",
              "disable",
              "--timeout=2m",
              "--endpoints=" + String.join(",", cluster.endpoints())));
    }
  }

  @Override
  public void kill() {
    IntStream.range(0, cluster.size()).filter(cluster::isRunning).forEach(cluster::kill9);
  }

  @Override
  public void kill(int node) {
    cluster.kill9(node);
  }

  @Override
  public ProcessSuspension freeze(int node) {
    return cluster.freeze(node);
  }

  @Override
  public boolean isServing(int node) {
    return cluster.localStatus(node).isPresent();
  }

  @Override
  public List<Long> pids() {
    return IntStream.range(0, cluster.size())
        .filter(cluster::isRunning)
        .mapToObj(cluster::pid)
        .toList();
  }

  @Override
  public boolean acceptsWrites() {
    return IntStream.range(0, cluster.size())
        .anyMatch(node -> takesWrites(cluster.admin(node, ATTEMPT_TIMEOUT)));
  }

  /** Tries to create a group on the given coordinator, and returns whether that succeeded. */
  public static boolean takesWrites(AdminServiceBlockingStub admin) {
    try {
      long base = admin.hello(HelloRequest.getDefaultInstance()).getRevision();
      var _ = admin.createGroup(newGroup(base, GroupSpec.getDefaultInstance()));
      return true;
    } catch (StatusRuntimeException notUpOrNotLeading) {
      return false;
    }
  }

  /** Creates a group with the default spec, and returns its name. */
  String group() throws InterruptedException {
    return group(GroupSpec.getDefaultInstance());
  }

  String group(int ttlMillis) throws InterruptedException {
    return group(GroupSpec.newBuilder().setTtlMillis(ttlMillis).build());
  }

  private String group(GroupSpec spec) throws InterruptedException {
    CreateGroupRequest request = newGroup(revision(), spec);
    var _ = cluster.admin(leader(), TIMEOUT).createGroup(request);
    return request.getName();
  }

  /** Returns a request to create a group with a unique name. */
  static CreateGroupRequest newGroup(long baseRevision, GroupSpec spec) {
    return CreateGroupRequest.newBuilder()
        .setId(request(baseRevision))
        .setName("g-" + UUID.randomUUID())
        .setSpec(spec)
        .build();
  }

  static RequestId request(long baseRevision) {
    return RequestId.newBuilder()
        .setClient(UUID.randomUUID().toString())
        .setSequence(1)
        .setBaseRevision(baseRevision)
        .build();
  }

  long revision() throws InterruptedException {
    return cluster.admin(leader(), TIMEOUT).hello(HelloRequest.getDefaultInstance()).getRevision();
  }

  @Override
  public int leader() throws InterruptedException {
    return cluster.awaitLeader(TIMEOUT);
  }

  public LocalCluster cluster() {
    return cluster;
  }

  @Override
  public LoadClients connect(int count, Duration attemptTimeout) throws InterruptedException {
    return new BatonClients(this, count, attemptTimeout);
  }

  @Override
  public WatcherSet connectWatchers(int watchers) throws InterruptedException {
    String group = group();
    int leader = leader();
    AtomicInteger changes = new AtomicInteger(PROMOTE_MILLIS);
    long base = revision();
    return new BatonWatchers(
        cluster.harnessEndpoints(),
        WatchRequest.newBuilder().setGroup(group).setFromRevision(base + 1).build(),
        watchers,
        () -> {
          // A stub's deadline is absolute, so each change needs a new stub.
          AdminServiceBlockingStub admin = cluster.admin(leader, TIMEOUT);
          var _ =
              admin.updateGroup(
                  UpdateGroupRequest.newBuilder()
                      .setId(request(base))
                      .setName(group)
                      .setSpec(GroupSpec.newBuilder().setPromoteMillis(changes.incrementAndGet()))
                      .build());
        });
  }

  @Override
  public LockService connectLocks(int clients) throws InterruptedException {
    return DistributionLoader.locks(
        home, cluster.harnessEndpoints(), group(LOCK_TTL_MILLIS), clients);
  }

  @Override
  public Candidacy createElections(int count, int ttlMillis) throws InterruptedException {
    return createGroups(
        count, GroupSpec.newBuilder().setTtlMillis(ttlMillis).setGatherMillis(0).build());
  }

  /** Creates groups. By default, new groups wait for more members, which no peer does. */
  public Candidacy createGroups(int count, GroupSpec spec) throws InterruptedException {
    Candidacy candidacy =
        Candidacy.of(name, cluster.harnessEndpoints(), count, (int) spec.getTtlMillis())
            .withAgentOf(home);
    var admin = cluster.admin(leader(), TIMEOUT);
    long base = revision();
    var futures = AdminServiceGrpc.newFutureStub(admin.getChannel());
    candidacy.names().stream()
        .map(group -> newGroup(base, spec).toBuilder().setName(group).build())
        .map(request -> GrpcCalls.response(futures.createGroup(request)))
        .toList()
        .forEach(CompletableFuture::join);
    return candidacy;
  }

  /**
   * Drains a host, that many groups at once, without waiting for its leases to move. Returns the
   * {@link System#nanoTime} of the request.
   */
  public long drainHost(String host, int groups) throws InterruptedException {
    var admin = cluster.admin(leader(), TIMEOUT);
    DrainRequest drain =
        DrainRequest.newBuilder()
            .setId(request(revision()))
            .setHost(host)
            .setParallel(groups)
            .build();
    long nanos = System.nanoTime();
    var _ = admin.drain(drain);
    return nanos;
  }

  @Override
  public Holder startHolder(int ttlMillis) throws InterruptedException {
    return new BatonHolder(this, ttlMillis);
  }

  @Override
  public Workers createWorkers(int ttlMillis, Duration maxSilence) throws InterruptedException {
    GroupSpec.Builder spec = GroupSpec.newBuilder().setTtlMillis(ttlMillis);
    if (!maxSilence.isZero()) {
      spec.setMaxSilenceMillis(maxSilence.toMillis());
    }
    return new BatonWorkers(createGroups(1, spec.build()));
  }

  @Override
  public int clientPort(int node) {
    return URI.create("//" + cluster.harnessAddress(node)).getPort();
  }

  @Override
  public int shortestTtlMillis() {
    return SHORTEST_TTL_MILLIS;
  }

  /** Returns the command line of {@code baton run}, up to the command that it runs. */
  public List<String> runCommand(String group, String member) {
    return List.of(
        home.resolve("bin/baton").toString(),
        "run",
        group,
        "--endpoints=" + String.join(",", cluster.harnessEndpoints()),
        "--member=" + member,
        "--");
  }

  @Override
  public ElectionPair startElectionPair() throws InterruptedException {
    return new BatonElection(this);
  }

  @Override
  public IdleMembers join(int members) throws InterruptedException {
    return new BatonMembers(this, members);
  }

  @Override
  public SessionSet createSessions(int size) throws InterruptedException {
    return createSessions(group(BatonSessions.TTL_MILLIS), size, BatonSessions.TTL_MILLIS);
  }

  SessionSet createSessions(String group, int size, int ttlMillis) throws InterruptedException {
    return new BatonSessions(
        cluster.harnessEndpoints().get(leader()),
        group,
        size,
        ttlMillis,
        () -> countPresent(group, size));
  }

  @Override
  public Roster createRoster(int clients) throws InterruptedException {
    return new BatonRoster(this, clients);
  }

  private int countPresent(String group, int fallback) throws InterruptedException {
    try {
      return cluster
          .admin(leader(), TIMEOUT)
          .getGroup(GetGroupRequest.newBuilder().setName(group).build())
          .getGroup()
          .getMembersPresent();
    } catch (StatusRuntimeException notLeader) {
      return fallback;
    }
  }

  @Override
  public void measureSpecificMetrics(BiConsumer<BenchmarkMetric, Double> results)
      throws InterruptedException {
    results.accept(BenchmarkMetric.DEV, DevServerBenchmark.startSeconds(home));
  }

  Agent agent(String group, String member, AgentRuntime runtime, Consumer<Lease> active) {
    return Agent.builder()
        .endpoints(cluster.harnessEndpoints().toArray(new String[0]))
        .group(group)
        .member(member)
        .readiness(Readiness.READY)
        .runtime(runtime)
        .listener(
            new RoleListener() {
              @Override
              public void onActive(Lease lease) {
                active.accept(lease);
              }

              @Override
              public void onPassive(Cause cause) {}
            })
        .start();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
