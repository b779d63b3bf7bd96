package io.baton.jepsen.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Server;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Seed;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A database cluster with its failover manager and its writer. One thread uses it. A wait that
 * times out throws {@link IllegalStateException}, after which the cluster is of no further use.
 */
final class DatabaseCluster implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** A slow archive can be minutes behind after many switchovers. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(8);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  @FunctionalInterface
  interface Query<T> {
    Optional<T> run() throws IOException, InterruptedException;
  }

  final Testbed testbed;
  final String name = "db" + NUMBERS.incrementAndGet();
  final Database database;
  final Configuration configuration;
  final List<Server> nodes = new ArrayList<>();
  final CountingWriter writer;
  final FailoverManager manager;
  private final Map<Server, ProcessHandle> running = new HashMap<>();
  private final Set<Commit> lost = new HashSet<>();
  private final Set<Commit> fromSecondPrimary = new HashSet<>();

  /** Builds a cluster on new machines, and waits until it replicates the writer's commits. */
  DatabaseCluster(
      Testbed testbed,
      Database database,
      Configuration configuration,
      FailoverManager.Factory factory)
      throws IOException, InterruptedException {
    this(testbed, database, Disk.IN_MEMORY, database::createOn, configuration, factory);
  }

  /** Builds a cluster of the servers that the function creates. */
  DatabaseCluster(
      Testbed testbed,
      Database database,
      Disk disk,
      Function<Machine, Server> servers,
      Configuration configuration,
      FailoverManager.Factory factory)
      throws IOException, InterruptedException {
    this.testbed = testbed;
    this.database = database;
    this.configuration = configuration;
    this.writer = testbed.closeAfterwards(new CountingWriter(database));
    for (int i = 1; i <= configuration.nodes(); i++) {
      nodes.add(servers.apply(disk.mountOn(testbed.machine(name + "-node" + i))));
    }
    manager = factory.create(this);
    nodes.forEach(this::start);
    try (DatabaseClient client =
        connect(await("the new cluster to settle", this::settledPrimary))) {
      client.createSchema();
    }
    nodes.forEach(writer::start);
    awaitConverged();
  }

  /** Creates a machine whose disk is in memory. */
  Machine newMachine(String suffix) {
    return Disk.IN_MEMORY.mountOn(testbed.machine(name + "-" + suffix));
  }

  List<Server> others(Server node) {
    return nodes.stream().filter(other -> !other.equals(node)).toList();
  }

  DatabaseClient connect(Server node) throws IOException {
    return database.connect(node, FailoverManager.TTL);
  }

  /** Kills all processes of the node, unless it is down already. The repair starts it again. */
  FaultRepair kill(Server node) {
    if (running.remove(node) == null) {
      return () -> {};
    }
    note("killing " + node);
    node.machine().killAll();
    return () -> start(node);
  }

  /** Cuts the power of the nodes. The repair starts those again that were running. */
  FaultRepair powerOff(List<Server> victims) {
    // Each disk takes a moment to come back, during which no other victim may go on.
    List<FaultRepair> restarts =
        victims.size() > 1 ? victims.stream().map(this::kill).toList() : List.of();
    List<FaultRepair> repairs = new ArrayList<>(restarts);
    for (Server node : victims) {
      repairs.add(node.machine().powerOff());
      repairs.add(kill(node));
    }
    return FaultRepair.all(repairs);
  }

  private void start(Server node) {
    note("starting " + node);
    running.put(node, manager.start(node));
  }

  /** Waits for a commit that is sent after this call. */
  Commit awaitCommit() throws InterruptedException {
    return awaitCommit(commit -> true);
  }

  Commit awaitCommit(Predicate<Commit> filter) throws InterruptedException {
    return writer
        .next(TIMEOUT, filter)
        .orElseThrow(() -> new IllegalStateException("writes did not resume"));
  }

  /** Waits until the node has the commit. */
  void awaitReplicated(Server node, Commit commit) throws InterruptedException {
    await(node + " to replicate", () -> has(node, commit) ? Optional.of(commit) : Optional.empty());
  }

  /** Waits until a server outside the cluster has all of these commits. */
  void awaitCommits(CommitHistory history, String title, Server server)
      throws InterruptedException {
    await(
        title + " to have every commit",
        CATCH_UP_TIMEOUT,
        () -> {
          try (DatabaseClient client = connect(server)) {
            List<Commit> missing = history.missingFrom(client.read(0));
            if (!missing.isEmpty()) {
              throw new IOException(missing.size() + " are missing, the first " + missing.get(0));
            }
            return Optional.of(server);
          }
        });
  }

  /** Waits until the manager has settled and a new commit is on all nodes. Returns the primary. */
  Server awaitConverged() throws InterruptedException {
    return await("the cluster to converge", this::convergedPrimary);
  }

  private Optional<Server> settledPrimary() throws IOException {
    String primary = manager.settledPrimary().orElse("");
    return nodes.stream().filter(node -> node.machine().name().equals(primary)).findFirst();
  }

  private Optional<Server> convergedPrimary() throws IOException, InterruptedException {
    Optional<Server> primary = settledPrimary();
    if (primary.isEmpty()) {
      return primary;
    }
    Optional<Commit> commit =
        writer.next(POLL_INTERVAL, next -> next.node().equals(primary.get().machine().name()));
    for (Server replica : others(primary.get())) {
      if (commit.isEmpty() || !has(replica, commit.get())) {
        return Optional.empty();
      }
    }
    return primary;
  }

  private boolean has(Server node, Commit commit) throws IOException {
    try (DatabaseClient client = connect(node)) {
      return client.read(commit.number()).contains(commit.number());
    }
  }

  /**
   * Injects a fault at a random point of the renewal interval. Then waits until all nodes have the
   * same data, and compares it with all acknowledged commits.
   */
  FaultResult suffer(String title, Fault.Procedure fault, Random random)
      throws IOException, InterruptedException {
    Server primary = awaitConverged();
    Server replica = others(primary).get(random.nextInt(nodes.size() - 1));
    // One full interval lets the system publish its list of members.
    FaultProcedures.sleep(
        FailoverManager.RENEWAL_INTERVAL.plus(FaultProcedures.randomPhase(random)));
    Commit replicated = awaitCommit();
    for (Server other : others(primary)) {
      awaitReplicated(other, replicated);
    }
    note(title + " with the primary " + primary + " and the replica " + replica);
    long start = System.nanoTime();
    Observation observation = fault.run(this, primary, replica);

    awaitConverged();
    CommitHistory history = writer.history();
    long end = awaitCommit().number();
    Set<Long> stored = await("all nodes to have the same data", () -> commonData(end));
    FaultResult result =
        new FaultResult(
            writer.history().longestPause(start, System.nanoTime()),
            history.missingFrom(stored).stream().filter(lost::add).count(),
            !stored.contains(replicated.number()),
            history.fromSecondPrimary().stream().filter(fromSecondPrimary::add).count(),
            observation);
    note(title + ": " + result);
    return result;
  }

  /** Injects each fault in turn, and fails as soon as one of Baton's guarantees is broken. */
  void assertSurvives(List<Fault> faults) throws IOException, InterruptedException {
    Random random = new Random(Seed.get());
    for (Fault fault : faults) {
      FaultResult result = suffer(fault.title, fault.procedure, random);
      assertThat(result.violations(configuration, fault.isPlanned())).as(fault.title).isEmpty();
    }
  }

  private Optional<Set<Long>> commonData(long end) throws IOException {
    Set<Set<Long>> copies = new HashSet<>();
    for (Server node : nodes) {
      try (DatabaseClient client = connect(node)) {
        copies.add(
            client.read(0).stream().filter(number -> number <= end).collect(Collectors.toSet()));
      }
    }
    return copies.size() == 1 ? copies.stream().findFirst() : Optional.empty();
  }

  /** Repeats a query until it has a result. Fails at once if a node exits by itself. */
  <T> T await(String description, Query<T> query) throws InterruptedException {
    return await(description, TIMEOUT, query);
  }

  private <T> T await(String description, Duration timeout, Query<T> query)
      throws InterruptedException {
    long start = System.nanoTime();
    IOException error = null;
    while (System.nanoTime() - start < timeout.toNanos()) {
      running.forEach((node, process) -> {
        if (!process.isAlive()) {
          throw new IllegalStateException(node + " has exited");
        }
      });
      try {
        Optional<T> value = query.run();
        if (value.isPresent()) {
          return value.get();
        }
      } catch (IOException e) {
        error = e;
      }
      FaultProcedures.sleep(POLL_INTERVAL);
    }
    try {
      note(manager.explain());
    } catch (IOException | RuntimeException e) {
      note("no explanation is available: " + e);
    }
    throw new IllegalStateException("timed out waiting for " + description, error);
  }

  void note(String text) {
    System.out.println(Instant.now() + " " + name + ": " + text);
  }

  @Override
  public void close() {
    writer.close();
    testbed.machines().all().stream()
        .filter(machine -> machine.name().startsWith(name + "-"))
        .forEach(testbed.machines()::remove);
  }
}
