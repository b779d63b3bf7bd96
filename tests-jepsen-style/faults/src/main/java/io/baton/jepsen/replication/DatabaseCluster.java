package io.baton.jepsen.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A database cluster with its failover manager and its writer. One thread uses it. A wait that
 * times out throws {@link IllegalStateException}, after which the cluster must be built again.
 */
final class DatabaseCluster implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** The numbers of commits that have gone wrong since the previous audit. */
  record Audit(int lost, int fromSecondPrimary) {}

  @FunctionalInterface
  private interface Query<T> {
    Optional<T> run() throws IOException, InterruptedException;
  }

  private final Testbed testbed;
  private final Suite suite;
  private final String system;
  private final Configuration configuration;
  private final List<Machine> machines = new ArrayList<>();
  private final Set<Commit> lost = new HashSet<>();
  private final Set<Commit> fromSecondPrimary = new HashSet<>();
  private CountingWriter writer;
  private @Nullable FailoverManager manager;
  private int generation;

  DatabaseCluster(Testbed testbed, Suite suite, String system, Configuration configuration)
      throws IOException {
    this.testbed = testbed;
    this.suite = suite;
    this.system = system;
    this.configuration = configuration;
    this.writer = new CountingWriter(suite.database());
    for (int i = 1; i <= configuration.nodes(); i++) {
      machines.add(testbed.newMachine(name(), "n" + i));
    }
  }

  String name() {
    return system + "-" + configuration.id();
  }

  Testbed testbed() {
    return testbed;
  }

  String system() {
    return system;
  }

  Configuration configuration() {
    return configuration;
  }

  Database database() {
    return suite.database();
  }

  FailoverManager manager() {
    return Objects.requireNonNull(manager, "the cluster is not built");
  }

  CountingWriter writer() {
    return writer;
  }

  List<Machine> machines() {
    return List.copyOf(machines);
  }

  List<Machine> others(Machine machine) {
    return machines.stream().filter(other -> !other.equals(machine)).toList();
  }

  /** Builds the cluster from empty machines, unless it is running. */
  void buildIfNeeded() throws IOException, InterruptedException {
    if (manager != null) {
      return;
    }
    generation++;
    note("building generation " + generation);
    machines.forEach(Machine::reset);
    manager =
        suite
            .factory(system)
            .create(testbed, name() + "-g" + generation, configuration, machines());
    machines.forEach(manager::start);
    Machine primary = await("the new cluster to settle", BUILD_TIMEOUT, this::settledPrimary);
    try (DatabaseClient client = connect(primary)) {
      client.createSchema();
    }
    writer = new CountingWriter(database());
    machines.forEach(writer::start);
    awaitConverged();
  }

  DatabaseClient connect(Machine machine) throws IOException {
    return database().connect(machine, FailoverManager.TTL);
  }

  void kill(Machine machine) {
    note("killing " + machine);
    machine.kill();
  }

  void start(Machine machine) {
    note("starting " + machine);
    manager().start(machine);
  }

  /** Waits for a commit that is sent after this call. */
  Commit awaitCommit() throws InterruptedException {
    return awaitCommit(commit -> true);
  }

  Commit awaitCommit(Predicate<Commit> filter) throws InterruptedException {
    return writer
        .next(TIMEOUT, filter)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "writes did not resume within " + TIMEOUT.toSeconds() + " s"));
  }

  /** Waits until the machine has the commit. */
  void awaitReplicated(Machine machine, Commit commit) throws InterruptedException {
    await(
        machine + " to replicate",
        TIMEOUT,
        () -> has(machine, commit) ? Optional.of(commit) : Optional.empty());
  }

  /** Waits until the manager has settled and a new commit is on all nodes. Returns the primary. */
  Machine awaitConverged() throws InterruptedException {
    return await("the cluster to converge", TIMEOUT, this::convergedPrimary);
  }

  private Optional<Machine> settledPrimary() throws IOException {
    return manager()
        .settledPrimary()
        .flatMap(
            name -> machines.stream().filter(machine -> machine.name().equals(name)).findFirst());
  }

  private Optional<Machine> convergedPrimary() throws IOException, InterruptedException {
    Optional<Machine> primary = settledPrimary();
    if (primary.isEmpty()) {
      return primary;
    }
    Optional<Commit> commit =
        writer.next(POLL_INTERVAL, next -> next.node().equals(primary.get().name()));
    for (Machine replica : others(primary.get())) {
      if (commit.isEmpty() || !has(replica, commit.get())) {
        return Optional.empty();
      }
    }
    return primary;
  }

  private boolean has(Machine machine, Commit commit) throws IOException {
    try (DatabaseClient client = connect(machine)) {
      return client.read(commit.number()).contains(commit.number());
    }
  }

  /** Waits until all nodes have the same data, and compares it with all acknowledged commits. */
  Audit audit() throws InterruptedException {
    Machine primary = awaitConverged();
    CommitHistory history = writer.history();
    long end = awaitCommit().number();
    Set<Long> stored = await("all nodes to have the same data", TIMEOUT, () -> commonData(end));
    List<Commit> missing = history.missingFrom(stored).stream().filter(lost::add).toList();
    List<Commit> overlapping =
        history.fromSecondPrimary().stream().filter(fromSecondPrimary::add).toList();
    note(
        "converged on "
            + primary
            + "; lost "
            + numbers(missing)
            + "; from a second primary "
            + numbers(overlapping));
    return new Audit(missing.size(), overlapping.size());
  }

  private static List<String> numbers(List<Commit> commits) {
    return commits.stream().map(commit -> commit.node() + ":" + commit.number()).toList();
  }

  private Optional<Set<Long>> commonData(long end) throws IOException {
    Set<Set<Long>> copies = new HashSet<>();
    for (Machine machine : machines) {
      try (DatabaseClient client = connect(machine)) {
        copies.add(
            client.read(0).stream().filter(number -> number <= end).collect(Collectors.toSet()));
      }
    }
    return copies.size() == 1 ? copies.stream().findFirst() : Optional.empty();
  }

  private <T> T await(String description, Duration timeout, Query<T> query)
      throws InterruptedException {
    long start = System.nanoTime();
    String error = "";
    while (System.nanoTime() - start < timeout.toNanos()) {
      if (testbed.isCoordinatorKilled()) {
        // Another cluster's fault must not use up this cluster's time to recover.
        start = System.nanoTime();
      }
      for (Machine machine : machines) {
        if (!machine.isRunning()) {
          throw new IllegalStateException(machine + " has exited");
        }
      }
      try {
        Optional<T> value = query.run();
        if (value.isPresent()) {
          return value.get();
        }
        error = "";
      } catch (IOException e) {
        error = ": " + e.getMessage();
      }
      TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL.toMillis());
    }
    throw new IllegalStateException("timed out waiting for " + description + error);
  }

  /** Appends a line to the cluster's {@code trial.log}. */
  void note(String text) {
    try {
      Files.writeString(
          testbed.output().resolve(name()).resolve("trial.log"),
          Instant.now() + " " + text + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Records the failure and the manager's view of it, and stops the cluster. */
  void abandon(Exception failure) throws InterruptedException {
    note("failed: " + failure);
    try {
      note(manager().explain());
    } catch (IOException | RuntimeException e) {
      note("no explanation is available: " + e);
    }
    close();
  }

  @Override
  public void close() {
    writer.close();
    machines.forEach(Machine::kill);
    if (manager != null) {
      manager.close();
      manager = null;
    }
  }
}
