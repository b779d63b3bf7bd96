package io.baton.jepsen.floating;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The machines n1 to n3, which are identified by their index, and a client that asks for both
 * floating addresses every 20 ms. The client reaches every machine during a partition.
 */
final class ProbedNetwork {
  static final List<Integer> MACHINES = List.of(0, 1, 2);

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration MAX_PROBE_GAP = Duration.ofMillis(200);
  private static final Duration STABLE_PERIOD = Duration.ofSeconds(1);

  /**
   * Not the client's own address, because the probes overwrite its entry in the neighbor caches.
   */
  private static final String PROBE_SOURCE = "10.77.200.254";

  private final Testbed testbed;
  private final ProbeHistory history = new ProbeHistory();

  /** Creates the machines, and starts the probes. */
  ProbedNetwork(Testbed testbed) throws IOException, InterruptedException {
    this.testbed = testbed;
    List<Machine> all = List.of(machine(0), machine(1), machine(2), client());
    for (int i = 0; i < all.size(); i++) {
      all.get(i)
          .run(
              "ip link set eth0 address %s; ip address add fd77::%d/64 dev eth0 nodad"
                  .formatted(mac(i), i + 1));
    }
    List<String> command = new ArrayList<>(python("probe.py"));
    command.addAll(
        List.of("eth0", PROBE_SOURCE, AddressFamily.IPV4.address(), AddressFamily.IPV6.address()));
    ProcessBuilder builder =
        client()
            .command("probe", command)
            .redirectErrorStream(false)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .redirectOutput(ProcessBuilder.Redirect.PIPE);
    Process prober = ChildProcess.start("the prober", builder).process();
    Thread reader =
        new Thread(
            () -> prober.inputReader(StandardCharsets.UTF_8).lines().forEach(this::record),
            "probes");
    reader.setDaemon(true);
    reader.start();
    await("the first probe", () -> history.size() > 0);
  }

  /** Returns the command that runs one of this package's Python programs. */
  static List<String> python(String name) throws IOException {
    try (InputStream program = ProbedNetwork.class.getResourceAsStream(name)) {
      return List.of(
          "python3", "-E", "-c", new String(program.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  Testbed testbed() {
    return testbed;
  }

  Machine machine(int index) {
    return testbed.machine("n" + (index + 1));
  }

  static String mac(int index) {
    return "02:00:00:00:00:0" + (index + 1);
  }

  Machine client() {
    return testbed.machine("client");
  }

  ProbeHistory history() {
    return history;
  }

  static List<Integer> others(int machine) {
    return MACHINES.stream().filter(other -> other != machine).toList();
  }

  private void record(String line) {
    String[] fields = line.split(" ", -1);
    if (fields[0].equals("probe")) {
      history.addProbe(Long.parseLong(fields[2]));
    } else {
      int machine =
          MACHINES.stream().filter(index -> mac(index).equals(fields[3])).findFirst().orElseThrow();
      history.addReply(Integer.parseInt(fields[1]), AddressFamily.valueOf(fields[2]), machine);
    }
  }

  /** Asserts that no address has answered from two machines since the probes began. */
  void assertNoOverlap() throws InterruptedException {
    long now = System.nanoTime();
    await("the latest probes", () -> history.hasProbeSince(now));
    assertThat(history.overlaps(Long.MIN_VALUE, Long.MAX_VALUE)).as("the overlaps").isEmpty();
  }

  /** Asserts that the probes were never so far apart that they could have missed an overlap. */
  void assertNoGap() {
    assertThat(history.longestGap()).as("the longest gap between probes").isLessThan(MAX_PROBE_GAP);
  }

  /** Drops the IPv4 packets from one machine to another. The client still reaches both. */
  FaultRepair cut(int from, int to) {
    return testbed.machines().network().cut(machine(from).name(), machine(to).name());
  }

  FaultRepair partition(int machine, List<Integer> others) {
    return machine(machine).partitionFrom(others.stream().map(this::machine).toList());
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

  /** Polls rarely. No measurement depends on the interval. */
  static <T> T awaitValue(String description, Supplier<Optional<T>> source)
      throws InterruptedException {
    return Await.value(description, TIMEOUT, Duration.ofMillis(200), source);
  }
}
