package io.baton.jepsen.cluster;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster of coordinator processes on this machine, started from the distribution with {@code
 * bin/baton server}. Their files are in a temporary directory, which is deleted on close unless
 * {@link #keepFiles} was called.
 *
 * <p>Methods identify a coordinator by its zero-based index. The ids are n1, n2, and so on. One
 * thread controls a cluster.
 */
public final class LocalCluster implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration LOCAL_STATUS_TIMEOUT = Duration.ofMillis(500);
  private static final GetStatusRequest WITHOUT_GROUPS =
      GetStatusRequest.newBuilder().setWithoutGroups(true).build();

  private final ClusterPlan plan;
  private final Path directory;
  private final List<CoordinatorNode> nodes = new CopyOnWriteArrayList<>();
  private final Map<Integer, ChildProcess> processes = new ConcurrentHashMap<>();
  private final Map<Integer, Path> homes = new ConcurrentHashMap<>();
  private final Map<Integer, List<String>> flags = new ConcurrentHashMap<>();
  private final Set<CoordinatorNode> unlisted = ConcurrentHashMap.newKeySet();
  private boolean keepFiles;

  private LocalCluster(ClusterPlan plan, Path directory) {
    this.plan = plan;
    this.directory = directory;
    plan(plan.coordinators());
    writeConfig();
  }

  /** Chooses ports and writes the configuration, but starts no coordinator. */
  public static LocalCluster prepared(ClusterPlan plan) {
    return prepared(plan, TemporaryDirectories.create("baton-cluster."));
  }

  /** Prepares a cluster in the given directory, which is deleted when the cluster is closed. */
  public static LocalCluster prepared(ClusterPlan plan, Path directory) {
    return new LocalCluster(plan, directory);
  }

  /** Starts every coordinator, and waits until all of them are serving. */
  public static LocalCluster started(ClusterPlan plan) throws InterruptedException {
    return started(plan, TemporaryDirectories.create("baton-cluster."));
  }

  /** Starts a cluster in the given directory, which is deleted when the cluster is closed. */
  public static LocalCluster started(ClusterPlan plan, Path directory) throws InterruptedException {
    LocalCluster cluster = prepared(plan, directory);
    try {
      cluster.startAll();
      cluster.awaitServing();
      return cluster;
    } catch (RuntimeException | InterruptedException e) {
      cluster.keepFiles();
      cluster.close();
      throw e;
    }
  }

  /**
   * Adds a coordinator to the configuration file and returns its index. The coordinator is neither
   * started nor added to the cluster, and running coordinators do not reload the file.
   */
  public int plan() {
    plan(1);
    writeConfig();
    return nodes.size() - 1;
  }

  /** Removes all other coordinators from the configuration file, as a restore requires. */
  public void listOnly(List<Integer> indexes) {
    unlisted.addAll(nodes);
    indexes.forEach(index -> unlisted.remove(nodes.get(index)));
    writeConfig();
  }

  private void plan(int more) {
    List<String> ids =
        IntStream.rangeClosed(nodes.size() + 1, nodes.size() + more)
            .mapToObj(i -> "n" + i)
            .toList();
    List<ProcessLocation> locations = plan.placement().locations(ids);
    for (int i = 0; i < more; i++) {
      nodes.add(new CoordinatorNode(ids.get(i), locations.get(i), directory));
    }
  }

  // ------------------------------------------------------------------ processes

  /** Starts every coordinator that is not running. */
  public void startAll() {
    for (int i = 0; i < nodes.size(); i++) {
      if (!isRunning(i)) {
        start(i);
      }
    }
  }

  /** Sets the distribution that this coordinator uses from its next start on. */
  public void install(int index, Path home) {
    homes.put(index, home);
  }

  /** Returns the distribution that this coordinator uses at its next start. */
  public Path home(int index) {
    return homes.getOrDefault(index, plan.home());
  }

  /** Sets additional flags that this coordinator uses from its next start on. */
  public void configure(int index, List<String> extraFlags) {
    flags.put(index, extraFlags);
  }

  /** Reopens the harness's channels with this process's current credentials. */
  public void reconnect() {
    nodes.forEach(CoordinatorNode::reconnect);
  }

  /**
   * Starts a coordinator that is not running, without waiting for it. Only the first start of one
   * of the plan's coordinators has the order to bootstrap.
   */
  public void start(int index) {
    if (isRunning(index)) {
      throw new IllegalStateException(id(index) + " is already running");
    }
    CoordinatorNode node = nodes.get(index);
    if (index < plan.coordinators() && !processes.containsKey(index)) {
      BootstrapOrders.give(home(index), node.dataDirectory());
    }
    List<String> command = new ArrayList<>(node.location().prefix());
    command.add(home(index).resolve("bin/baton").toString());
    command.addAll(List.of("server", "--config", config().toString()));
    command.addAll(List.of("--node.id=" + node.id(), "--node.data-dir=" + node.dataDirectory()));
    command.addAll(plan.flags());
    command.addAll(flags.getOrDefault(index, List.of()));
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    List<String> options = new ArrayList<>(plan.jvmOptions());
    options.add("-Djava.io.tmpdir=" + temporaryDirectory());
    options.addAll(node.location().jvmOptions());
    builder.environment().put("BATON_JAVA_OPTS", String.join(" ", options));
    builder.environment().putAll(node.location().environment());
    builder
        .redirectErrorStream(true)
        .redirectInput(new File("/dev/null"))
        .redirectOutput(ProcessBuilder.Redirect.appendTo(node.log().toFile()));
    processes.put(index, ChildProcess.start(node.id(), builder));
  }

  /** Sends SIGKILL and waits for the process to exit. */
  public void kill9(int index) {
    process(index).kill9();
  }

  /** Freezes the coordinator with SIGSTOP until the returned suspension is released. */
  public ProcessSuspension freeze(int index) {
    return process(index).freeze();
  }

  /** Returns whether the coordinator is frozen. */
  public boolean isFrozen(int index) {
    return process(index).isFrozen();
  }

  /** Releases all freezes and resumes the coordinator with SIGCONT. */
  public void releaseAll(int index) {
    process(index).releaseAll();
  }

  /**
   * Lets the coordinator run only a tenth of the time until the returned suspension is released.
   */
  public ProcessSuspension starve(int index) {
    return process(index).starve();
  }

  /**
   * Returns when the coordinator's latest process exited, or the current time if it is still
   * running.
   */
  public long endNanos(int index) {
    return process(index).endNanos();
  }

  /**
   * Returns the exit code of the coordinator's latest process, or empty if it is running or was
   * never started.
   */
  public OptionalInt status(int index) {
    ChildProcess process = processes.get(index);
    return process == null ? OptionalInt.empty() : process.exitCode();
  }

  /** Sends SIGTERM, waits for the process to exit, and returns its exit code. */
  public int terminate(int index) {
    return process(index).stop();
  }

  /** Returns whether the coordinator's process is alive, even if it is frozen. */
  public boolean isRunning(int index) {
    ChildProcess process = processes.get(index);
    return process != null && process.isAlive();
  }

  /**
   * Returns the coordinator's process id.
   *
   * @throws IllegalStateException if the coordinator was never started
   */
  public long pid(int index) {
    return process(index).process().pid();
  }

  private ChildProcess process(int index) {
    ChildProcess process = processes.get(index);
    if (process == null) {
      throw new IllegalStateException(id(index) + " was never started");
    }
    return process;
  }

  // ------------------------------------------------------------------ status

  /** Waits up to 90 s until every started coordinator is serving and a leader is confirmed. */
  public void awaitServing() throws InterruptedException {
    long startNanos = System.nanoTime();
    for (int i = 0; i < nodes.size(); i++) {
      if (processes.containsKey(i)) {
        awaitServing(i, START_TIMEOUT.minusNanos(System.nanoTime() - startNanos));
      }
    }
    awaitLeader(START_TIMEOUT.minusNanos(System.nanoTime() - startNanos));
  }

  /**
   * Waits until a coordinator is serving, which means that it responds and knows a leader.
   *
   * @throws IllegalStateException if the timeout expires or the process has exited; the message
   *     names the log file
   */
  public void awaitServing(int index, Duration timeout) throws InterruptedException {
    Await.until(
        id(index) + " to serve; its log is " + nodes.get(index).log(),
        timeout,
        () -> {
          if (!isRunning(index)) {
            keepFiles();
            throw new IllegalStateException(
                id(index) + " has exited; its log is " + nodes.get(index).log());
          }
          return localStatus(index, WITHOUT_GROUPS)
              .map(s -> !s.getLeaderId().isEmpty())
              .orElse(false);
        });
  }

  /**
   * Returns the leader according to the coordinator with the highest term, or empty if there is
   * none. Uses only local reads.
   */
  public OptionalInt leader() {
    return IntStream.range(0, nodes.size())
        .filter(this::isRunning)
        .boxed()
        .flatMap(i -> localStatus(i, WITHOUT_GROUPS).stream())
        // A coordinator with a stalled disk can know the term, but never learn its leader.
        .max(
            Comparator.comparingLong(GetStatusResponse::getTerm)
                .thenComparing(status -> !status.getLeaderId().isEmpty()))
        .map(status -> index(status.getLeaderId()))
        .orElse(OptionalInt.empty());
  }

  /** Waits until the {@link #leader} serves a linearizable read, and returns its index. */
  public int awaitLeader(Duration timeout) throws InterruptedException {
    return Await.value(
        "a leader",
        timeout,
        () -> {
          OptionalInt leader = leader();
          return leader.isPresent() && confirmsLeadership(leader.getAsInt())
              ? Optional.of(leader.getAsInt())
              : Optional.empty();
        });
  }

  /** Returns whether the coordinator serves a linearizable read within two seconds. */
  public boolean confirmsLeadership(int index) {
    try {
      admin(index, Duration.ofSeconds(2)).getStatus(WITHOUT_GROUPS);
      return true;
    } catch (StatusRuntimeException notLeading) {
      return false;
    }
  }

  /**
   * Returns the coordinator's local status, which may be stale, or empty if it does not respond
   * within 500 ms.
   */
  public Optional<GetStatusResponse> localStatus(int index) {
    return localStatus(index, GetStatusRequest.getDefaultInstance());
  }

  private Optional<GetStatusResponse> localStatus(int index, GetStatusRequest request) {
    try {
      return Optional.of(
          admin(index, LOCAL_STATUS_TIMEOUT).getStatus(request.toBuilder().setLocal(true).build()));
    } catch (StatusRuntimeException unavailable) {
      return Optional.empty();
    }
  }

  /**
   * Returns an admin API stub for one coordinator. The deadline starts now, and applies to all
   * calls on the stub.
   */
  public AdminServiceBlockingStub admin(int index, Duration deadline) {
    return AdminServiceGrpc.newBlockingStub(channel(index))
        .withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns the shared channel to one coordinator. It is closed with the cluster. */
  public ManagedChannel channel(int index) {
    return nodes.get(index).channel();
  }

  // ------------------------------------------------------------------ ids, addresses and paths

  /** Returns the number of configured coordinators. */
  public int size() {
    return nodes.size();
  }

  /** Returns the coordinator's id, such as n1. */
  public String id(int index) {
    return nodes.get(index).id();
  }

  /** Returns the index of the coordinator with this id, or empty if there is none. */
  public OptionalInt index(String id) {
    for (int i = 0; i < nodes.size(); i++) {
      if (id(i).equals(id)) {
        return OptionalInt.of(i);
      }
    }
    return OptionalInt.empty();
  }

  /**
   * Returns the API addresses (host:port) of all coordinators, for use by the other child
   * processes.
   */
  public List<String> endpoints() {
    return nodes.stream().map(CoordinatorNode::apiAddress).toList();
  }

  /** Returns the API addresses (host:port) of all coordinators, for use by the harness. */
  public List<String> harnessEndpoints() {
    return nodes.stream().map(CoordinatorNode::harnessAddress).toList();
  }

  /** Returns the coordinator's API address (host:port) for use by the other child processes. */
  public String apiAddress(int index) {
    return nodes.get(index).apiAddress();
  }

  /** Returns the coordinator's API address (host:port) for use by the harness. */
  public String harnessAddress(int index) {
    return nodes.get(index).harnessAddress();
  }

  /** Returns the coordinator's HTTP address (host:port) for use by the harness. */
  public String httpAddress(int index) {
    return nodes.get(index).httpAddress();
  }

  /** Returns the coordinator's HTTP address (host:port) for use by the other child processes. */
  public String advertisedHttpAddress(int index) {
    return nodes.get(index).advertisedHttpAddress();
  }

  /** Returns the Raft address (host:port) that the coordinator advertises. */
  public String raftAddress(int index) {
    return nodes.get(index).raftAddress();
  }

  /** Returns the coordinator's data directory, which need not exist before the first start. */
  public Path dataDirectory(int index) {
    return nodes.get(index).dataDirectory();
  }

  /** Returns the coordinator's log file, which covers all of its starts. */
  public Path log(int index) {
    return nodes.get(index).log();
  }

  /** Counts the lines of the coordinator's log that contain the given text. */
  public long countInLog(int index, String text) {
    try (Stream<String> lines = Files.lines(log(index), StandardCharsets.ISO_8859_1)) {
      return lines.filter(line -> line.contains(text)).count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the coordinators' directory for temporary files, which is inside {@link #directory}.
   */
  public Path temporaryDirectory() {
    return directory.resolve("tmp");
  }

  /** Returns the directory that contains all files of the cluster. */
  public Path directory() {
    return directory;
  }

  private Path config() {
    return directory.resolve("baton.yaml");
  }

  private void writeConfig() {
    boolean exposed =
        nodes.stream().anyMatch(node -> !node.location().bindHost().startsWith("127."));
    StringBuilder text = new StringBuilder("cluster: trials\n");
    text.append("backup: {dir: \"%s\"}\n".formatted(directory.resolve("scheduled-backups")));
    text.append("insecure: ").append(exposed).append("\ncoordinators:\n");
    nodes.stream()
        .filter(node -> !unlisted.contains(node))
        .forEach(node -> text.append(node.configuration()));
    try {
      Files.createDirectories(temporaryDirectory());
      Files.writeString(config(), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  // ------------------------------------------------------------------ shutdown

  /** Keeps the directory and its logs when the cluster is closed, for debugging. */
  public void keepFiles() {
    keepFiles = true;
  }

  /**
   * Kills all running coordinators, and deletes the directory unless {@link #keepFiles} was called.
   */
  @Override
  public void close() {
    processes.values().stream().filter(ChildProcess::isAlive).forEach(ChildProcess::kill9);
    nodes.forEach(CoordinatorNode::close);
    if (!keepFiles) {
      TemporaryDirectories.delete(directory);
    }
  }
}
