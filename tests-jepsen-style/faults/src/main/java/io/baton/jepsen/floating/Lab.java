package io.baton.jepsen.floating;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.TestNetwork;
import io.baton.jepsen.trials.TrialLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Three machines and a probing client on their own bridge. Machines are identified by their index.
 * All processes end with the PID namespace of the run.
 */
final class Lab {
  static final List<Integer> MACHINES = List.of(0, 1, 2);

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration MAX_PROBE_GAP = Duration.ofMillis(200);
  private static final Duration STABLE_PERIOD = Duration.ofSeconds(1);

  /**
   * Not the client's own address, because the probes overwrite its entry in the neighbor caches.
   */
  private static final String PROBE_SOURCE = "10.77.200.254";

  private final String name;
  private final TestNetwork network;
  private final Path directory;
  private final List<LabHost> machines = new ArrayList<>();
  private final LabHost client;
  private final ProbeHistory history = new ProbeHistory();

  Lab(String name, TestNetwork network, Path output) throws IOException {
    this.name = name;
    this.network = network;
    this.directory = output.resolve(name);
    LabHost.run(
        List.of(),
        "ip link add name %1$s up type bridge; ip address add %2$s/32 dev %1$s"
            .formatted(name, network.harnessHost()));
    for (int machine : MACHINES) {
      machines.add(addHost(machine + 1));
    }
    this.client = addHost(MACHINES.size() + 1);
  }

  /** Creates a host, and moves it from the network's shared bridge to this lab's bridge. */
  private LabHost addHost(int number) throws IOException {
    String id = name + "-" + number;
    LabHost host =
        new LabHost(
            id,
            "02:00:00:00:00:0" + number,
            network.agent(id),
            Files.createDirectories(directory.resolve(id)));
    LabHost.run(
        List.of(),
        "ip link set to-%1$s master %2$s; ip route add %3$s dev %2$s"
            .formatted(id, name, host.location().bindHost()));
    host.run(
        "ip link set eth0 address %s; ip address add fd77::%d/64 dev eth0 nodad"
            .formatted(host.mac(), number));
    return host;
  }

  String name() {
    return name;
  }

  Path directory() {
    return directory;
  }

  LabHost machine(int index) {
    return machines.get(index);
  }

  LabHost client() {
    return client;
  }

  ProbeHistory history() {
    return history;
  }

  static List<Integer> others(int machine) {
    return MACHINES.stream().filter(other -> other != machine).toList();
  }

  /** Starts a coordinator with default settings on each machine. */
  LocalCluster startCoordinators() throws InterruptedException {
    return LocalCluster.started(
        ClusterPlan.of(3)
            .withPlacement(ids -> machines.stream().map(LabHost::inOwnSession).toList()),
        directory.resolve("coordinators"));
  }

  void startProbing() throws InterruptedException {
    ProcessBuilder builder =
        client
            .builder(
                "probe",
                List.of(
                    "python3",
                    "-E",
                    System.getProperty("probe.script"),
                    "eth0",
                    PROBE_SOURCE,
                    AddressFamily.IPV4.address(),
                    AddressFamily.IPV6.address()))
            .redirectErrorStream(false)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .redirectOutput(ProcessBuilder.Redirect.PIPE);
    Process prober = ChildProcess.start("the prober", builder).process();
    Thread reader =
        new Thread(
            () -> prober.inputReader(StandardCharsets.UTF_8).lines().forEach(this::record),
            "probes-" + name);
    reader.setDaemon(true);
    reader.start();
    await("the first probe", () -> history.size() > 0);
  }

  private void record(String line) {
    String[] fields = line.split(" ", -1);
    if (fields[0].equals("probe")) {
      history.addProbe(Long.parseLong(fields[2]));
    } else {
      int machine =
          MACHINES.stream()
              .filter(index -> machine(index).mac().equals(fields[3]))
              .findFirst()
              .orElseThrow();
      history.addReply(Integer.parseInt(fields[1]), AddressFamily.valueOf(fields[2]), machine);
    }
  }

  /** Records a violation if the probes were so far apart that they could have missed an overlap. */
  void checkProbes(TrialLog log) throws InterruptedException {
    long now = System.nanoTime();
    await("the latest probes", () -> history.hasProbeSince(now));
    Duration gap = history.longestGap();
    log.print(
        "%s: %d probes per address, at most %d ms apart", name, history.size(), gap.toMillis());
    if (gap.compareTo(MAX_PROBE_GAP) >= 0) {
      log.recordViolation(
          "%s: a gap of %d ms between probes could hide an overlap", name, gap.toMillis());
    }
  }

  /** Drops the IPv4 packets from one machine to another. The client still reaches both. */
  FaultRepair cut(int from, int to) {
    return network.cut(machine(from).name(), machine(to).name());
  }

  FaultRepair partition(int machine, List<Integer> others) {
    return network.partition(
        List.of(machine(machine).name()),
        others.stream().map(other -> machine(other).name()).toList());
  }

  /** Returns the machine that alone has answered for both addresses during the last second. */
  Optional<Integer> holder() {
    return history.soleHolderSince(System.nanoTime() - STABLE_PERIOD.toNanos());
  }

  int awaitHolder(List<Integer> candidates) throws InterruptedException {
    return awaitValue(
        "the addresses to answer from exactly one of "
            + candidates.stream().map(index -> machine(index).name()).toList(),
        () -> holder().filter(candidates::contains));
  }

  static void await(String description, BooleanSupplier condition) throws InterruptedException {
    awaitValue(description, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  /** Polls rarely, because many labs share the CPU. No measurement depends on the interval. */
  static <T> T awaitValue(String description, Supplier<Optional<T>> source)
      throws InterruptedException {
    return Await.value(description, TIMEOUT, Duration.ofMillis(200), source);
  }
}
