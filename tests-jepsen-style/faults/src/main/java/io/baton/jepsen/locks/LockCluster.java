package io.baton.jepsen.locks;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.ProxyNetwork;
import io.baton.jepsen.supervised.GroupOperator;
import io.baton.operator.internal.Pagination;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.Mode;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Three coordinators and the processes of their lock clients, each on its own simulated host. Not
 * thread-safe.
 */
public final class LockCluster implements AutoCloseable {
  private static final String GROUP = "tenants";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern TOTAL = Pattern.compile("Total +[0-9]+ +([0-9]+)");

  private final Path directory = TemporaryDirectories.create("baton-locks.");
  private final ProxyNetwork network = new ProxyNetwork(directory);
  private final SharedLockBoard board = new SharedLockBoard(directory.resolve("board"));
  private final Map<Integer, ChildProcess> clientProcesses = new TreeMap<>();
  private final LocalCluster cluster;

  /**
   * Starts the coordinators. They keep a short Raft log, so that a restarted coordinator needs a
   * snapshot, and so that the log does not hide a memory leak.
   */
  public LockCluster() throws InterruptedException {
    cluster =
        LocalCluster.started(
            ClusterPlan.of(3)
                .withFlags(
                    "--advanced.snapshot-entries=3000",
                    "--advanced.kept-entries=1000",
                    "--advanced.segment-size=256KB")
                .withPlacement(ids -> ids.stream().map(network::coordinator).toList()),
            directory);
  }

  /** Returns the coordinators. */
  public LocalCluster cluster() {
    return cluster;
  }

  /** Returns the board on which the clients record their observations. */
  public SharedLockBoard board() {
    return board;
  }

  /** Creates the group that the locks belong to. */
  public void createGroup(Duration ttl) {
    GroupSpec spec =
        GroupSpec.newBuilder().setMode(Mode.MODE_ALL_ACTIVE).setTtlMillis(ttl.toMillis()).build();
    var unused = GroupOperator.create(cluster, GROUP, spec);
  }

  /** Returns the number of lock claims in the cluster. Blocks until a leader responds. */
  public int awaitClaimCount() throws InterruptedException {
    return Await.value("the leader to list the lock claims", TIMEOUT, this::countClaims);
  }

  /** Returns the number of lock claims in the cluster, or empty if no leader responds. */
  public Optional<Integer> countClaims() {
    AdminServiceBlockingStub leader = cluster.admin(cluster.leader().orElse(0), TIMEOUT);
    AtomicInteger count = new AtomicInteger();
    try {
      Pagination.readAll(
          page -> {
            var reply = leader.listLocks(ListLocksRequest.newBuilder().setPage(page).build());
            count.addAndGet(reply.getClaimsCount());
            return reply.getNext();
          });
      return Optional.of(count.get());
    } catch (StatusRuntimeException notLeader) {
      return Optional.empty();
    }
  }

  /** Starts or restarts the given client process. */
  public void start(int process) {
    List<String> command =
        new ArrayList<>(
            List.of(tool("java"), "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(network.agent(host(process)).jvmOptions());
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            LockClientsMain.class.getName(),
            directory.resolve("board").toString(),
            Integer.toString(process),
            String.join(",", cluster.endpoints()),
            GROUP));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(
                    directory.resolve(host(process) + ".log").toFile()));
    clientProcesses.put(process, ChildProcess.start(host(process), builder));
  }

  /** Returns the given client process. */
  public ChildProcess clientProcesses(int process) {
    return Objects.requireNonNull(clientProcesses.get(process));
  }

  /** Partitions the given client process from all coordinators. */
  public FaultRepair cutOff(int process) {
    return network.partition(
        List.of(host(process)), IntStream.range(0, cluster.size()).mapToObj(cluster::id).toList());
  }

  /** Partitions the given coordinator from its peers. Clients can still reach it. */
  public FaultRepair isolate(int coordinator) {
    return network.partition(
        List.of(cluster.id(coordinator)),
        IntStream.range(0, cluster.size())
            .filter(other -> other != coordinator)
            .mapToObj(cluster::id)
            .toList());
  }

  /** Resets every connection of the given coordinator. */
  public FaultRepair reset(int coordinator) {
    return network.reset(cluster.id(coordinator));
  }

  /** Returns a repair that resumes a frozen process. */
  public static FaultRepair thaw(ProcessSuspension suspension) {
    return suspension::release;
  }

  /** Returns the size of the live objects in the heap of the given JVM, after a full GC. */
  public static double liveMegabytes(long pid) throws InterruptedException {
    try {
      Process jcmd =
          new ProcessBuilder(tool("jcmd"), Long.toString(pid), "GC.class_histogram")
              .redirectErrorStream(true)
              .start();
      String output = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      Matcher total = TOTAL.matcher(output);
      if (jcmd.waitFor() != 0 || !total.find()) {
        throw new IllegalStateException("jcmd failed: " + output);
      }
      return Long.parseLong(total.group(1)) / 1e6;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String tool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
  }

  private static String host(int process) {
    return "clients-" + process;
  }

  @Override
  public void close() {
    clientProcesses.values().stream().filter(ChildProcess::isAlive).forEach(ChildProcess::kill9);
    cluster.close();
    network.close();
  }
}
