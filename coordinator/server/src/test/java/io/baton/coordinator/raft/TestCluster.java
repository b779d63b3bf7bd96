package io.baton.coordinator.raft;

import static org.awaitility.Awaitility.await;

import io.baton.coordinator.disk.BootstrapOrder;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.coordinator.raft.voters.BootstrapPolicy;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Runs several coordinators in one process, on free loopback ports. */
public final class TestCluster {
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Path root;
  private final RaftConfig.Retention retention;
  private final List<RaftConfig.Addresses> listed = new ArrayList<>();
  public final SortedMap<String, TestNode> nodes = new TreeMap<>();

  /** The settings with which each coordinator starts next, if they are not the defaults. */
  public final Map<String, RaftConfig.Preferences> preferences = new TreeMap<>();

  public TestCluster(Path root, RaftConfig.Retention retention) {
    this.root = root;
    this.retention = retention;
  }

  /**
   * Returns retention limits so small that a few hundred entries trigger snapshots and log purges.
   */
  public static RaftConfig.Retention tiny() {
    return new RaftConfig.Retention(100, Duration.ofHours(1), 1L << 40, 0, 16 << 10, true);
  }

  public static RaftConfig.Addresses newPeer(String id) {
    return new RaftConfig.Addresses(
        id, "127.0.0.1:" + FreePorts.one(), "127.0.0.1:" + FreePorts.one());
  }

  public RaftConfig config(String id, List<RaftConfig.Addresses> peers) {
    String raft =
        peers.stream().filter(p -> p.id().equals(id)).findFirst().orElseThrow().raftAddress();
    return new RaftConfig(
        "test",
        id,
        "127.0.0.1",
        Integer.parseInt(raft.substring(raft.indexOf(':') + 1)),
        peers,
        Map.of(),
        Map.of(),
        root.resolve(id),
        new RaftConfig.Elections(500, 1_000),
        retention,
        preferences.getOrDefault(id, RaftConfig.Preferences.DEFAULT));
  }

  public String raftAddress(int index) {
    return listed.get(index).raftAddress();
  }

  public Path directory(String id) {
    return root.resolve(id);
  }

  /** Adds the given coordinators to the configuration and starts them for the first time. */
  public void bootstrap(String... ids) throws IOException {
    configure(ids);
    startAll();
  }

  /** Bootstraps the coordinators, and registers them in the state. */
  public void bootstrapAndRegister(String... ids) throws IOException {
    bootstrap(ids);
    List<CoordinatorInfo> configured = listed.stream().map(TestCluster::coordinator).toList();
    BootstrapPolicy.commands(
            FeatureLevel.LATEST,
            1,
            leader().directory.marker(),
            "cluster-id",
            60_000,
            5_000,
            configured)
        .forEach(this::apply);
    awaitEqualStates();
  }

  static CoordinatorInfo coordinator(RaftConfig.Addresses peer) {
    return new CoordinatorInfo(peer.id(), "", peer.apiAddress(), peer.raftAddress(), "", false);
  }

  void configure(String... ids) throws IOException {
    for (String id : ids) {
      listed.add(newPeer(id));
      orderBootstrap(id);
    }
  }

  void orderBootstrap(String id) throws IOException {
    BootstrapOrder.give(Files.createDirectories(directory(id)));
  }

  void startAll() throws IOException {
    for (RaftConfig.Addresses peer : listed) {
      start(peer.id());
    }
  }

  public TestNode start(String id) throws IOException {
    return start(config(id, listed));
  }

  /** Starts a node whose election timeout is longer than any test. */
  TestNode startWithoutElectionTimeout(String id) throws IOException {
    RaftConfig defaults = config(id, listed);
    return start(
        new RaftConfig(
            defaults.clusterName(),
            defaults.self(),
            defaults.bindHost(),
            defaults.bindPort(),
            defaults.coordinators(),
            defaults.raftAddressOverrides(),
            defaults.apiAddressOverrides(),
            defaults.directory(),
            new RaftConfig.Elections(3_600_000, 7_200_000),
            defaults.retention(),
            RaftConfig.Preferences.DEFAULT));
  }

  TestNode start(RaftConfig config) throws IOException {
    TestNode node = new TestNode(config);
    nodes.put(config.self(), node);
    node.start();
    return node;
  }

  List<RaftConfig.Addresses> listed() {
    return listed;
  }

  public void stop(String id) throws IOException, InterruptedException {
    Optional.ofNullable(nodes.remove(id)).orElseThrow().close();
  }

  public void wipe(String id) throws IOException {
    DurableFiles.deleteTree(root.resolve(id));
  }

  public TestNode leader() {
    return await()
        .atMost(TIMEOUT)
        .failFast("a coordinator refused to start", this::hasStartupFailure)
        .until(
            () -> nodes.values().stream().filter(TestNode::isReadyLeader).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private boolean hasStartupFailure() {
    return nodes.values().stream().anyMatch(node -> node.startupFailure() != null);
  }

  public TestNode follower() {
    String leader = leader().config.self();
    return nodes.values().stream()
        .filter(n -> !n.config.self().equals(leader))
        .findFirst()
        .orElseThrow();
  }

  /** Proposes the command to the current leader, and retries until it is applied. */
  Outcome apply(Command command) {
    return await()
        .atMost(TIMEOUT)
        .until(() -> tryApply(command), Optional::isPresent)
        .orElseThrow();
  }

  private Optional<Outcome> tryApply(Command command) throws InterruptedException {
    try {
      return Optional.of(
          leader().propose(command, Actor.SYSTEM).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }

  /**
   * Creates {@code count} groups, with at least one log entry each. Proposes them without waiting,
   * and proposes again any that were lost in a leader change.
   */
  public void createGroups(String prefix, int count) {
    List<String> missing = IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    while (!missing.isEmpty()) {
      TestNode leader = leader();
      for (String name : missing.subList(1, missing.size())) {
        leader.proposeRound(List.of(), List.of(CommandRequest.of(create(name))));
      }
      var _ = apply(create(missing.get(0)));
      List<String> requested = missing;
      TestNode currentLeader = leader();
      missing =
          currentLeader.callOnCore(() ->
              requested.stream()
                  .filter(n -> currentLeader.replica.state.group(n) == null)
                  .toList());
    }
  }

  private static Command create(String group) {
    return new GroupCommand.CreateGroup(group, GroupSpec.DEFAULT);
  }

  /** Waits until all running nodes have the same state, and returns its hash. */
  public String awaitEqualStates() {
    return await()
        .atMost(TIMEOUT)
        .until(
            () ->
                nodes.values().stream()
                    .map(n -> n.callOnCore(() -> n.replica.hash()))
                    .distinct()
                    .toList(),
            hashes -> hashes.size() == 1)
        .get(0);
  }

  /**
   * Waits until the node has a snapshot at index {@code atLeast} or later. {@link #tiny} takes a
   * snapshot every 100 entries, so the log needs that many entries beyond {@code atLeast}.
   */
  void awaitSnapshot(TestNode node, long atLeast) {
    await()
        .atMost(TIMEOUT)
        .until(() -> node.store.newest().filter(p -> p.index() >= atLeast).isPresent());
  }

  /**
   * Waits until every running node has purged its first entries, so that a node without them can
   * catch up only from a snapshot. Keeps proposing rounds, because Ratis purges nothing while a
   * snapshot ends at the last entry.
   */
  public void awaitPurgedLogs() {
    await().atMost(TIMEOUT).until(() -> nodes.values().stream().allMatch(this::hasPurged));
  }

  private boolean hasPurged(TestNode node) {
    boolean purged = node.log.division().getRaftLog().getStartIndex() > 1;
    if (!purged) {
      leader().proposeRound(List.of(), List.of());
    }
    return purged;
  }

  /** Stops all nodes in parallel, because Ratis takes up to a second to stop an idle node. */
  public void close() throws ExecutionException, InterruptedException {
    ExecutorService closers = Executors.newCachedThreadPool();
    List<Future<?>> closed = new ArrayList<>();
    for (TestNode node : nodes.values()) {
      closed.add(
          closers.submit(() -> {
            node.close();
            return null;
          }));
    }
    closers.shutdown();
    for (Future<?> future : closed) {
      future.get();
    }
  }
}
