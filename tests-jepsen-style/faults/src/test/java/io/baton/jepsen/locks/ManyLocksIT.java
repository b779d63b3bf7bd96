package io.baton.jepsen.locks;

import static io.baton.jepsen.locks.SharedLockBoard.CLIENTS_PER_PROCESS;
import static io.baton.jepsen.locks.SharedLockBoard.LOCKS;
import static io.baton.jepsen.locks.SharedLockBoard.PROCESSES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.locks.SharedLockBoard.Count;
import io.baton.jepsen.locks.SharedLockBoard.Stage;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs 100 clients that acquire 10,000 locks. Each round lasts half a minute, and injects a fault
 * first into a coordinator and then into one client process. The first coordinator and the first
 * client process are never killed, so that a memory leak would show in them.
 *
 * <p>The test runs alone, because coordinators that are starved of CPU time lose their leader more
 * often than the TTL allows for. It runs in the sandbox, because the admin client looks up the
 * leader's name, which only the hosts files of the other processes contain.
 */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@Isolated
@Requires(Need.NAMESPACES)
@WithTestbed(proxies = true)
final class ManyLocksIT {
  private static final String GROUP = "tenants";
  private static final int ROUNDS = Integer.getInteger("repetitions", 20);
  private static final Duration ROUND = Duration.ofSeconds(30);
  private static final Duration TTL = Duration.ofSeconds(8);
  private static final Duration FAULT = Duration.ofSeconds(3);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Testbed testbed;
  private final LocalCluster cluster;
  private final SharedLockBoard board;
  private final ChildProcess[] clients = new ChildProcess[PROCESSES];
  private final long[] losses = new long[PROCESSES];

  ManyLocksIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    // With a short log, a restarted coordinator needs a snapshot, and the log hides no leak.
    cluster =
        testbed.startCluster(
            ClusterPlan.of(3)
                .withFlags(
                    "--advanced.snapshot-entries=3000",
                    "--advanced.kept-entries=1000",
                    "--advanced.segment-size=256KB"));
    board = new SharedLockBoard(testbed.directory().resolve("board"));
  }

  @Test
  void noLockIsHeldTwiceOrLostWithoutAFaultAndNoMemoryLeaks() throws Exception {
    testbed
        .operator()
        .groups()
        .create(
            GROUP,
            GroupSpec.newBuilder()
                .setMode(Mode.MODE_ALL_ACTIVE)
                .setTtlMillis(TTL.toMillis())
                .build());
    IntStream.range(0, PROCESSES).forEach(this::startClients);
    await().atMost(TIMEOUT).until(() -> board.count(Count.GRANTED) > LOCKS * 3 / 4);
    List<Double> coordinatorHeap = new ArrayList<>();
    List<Double> clientHeap = new ArrayList<>();

    for (int round = 0; round < ROUNDS; round++) {
      runRound(round);
      coordinatorHeap.add(liveMegabytes(cluster.pid(0)));
      clientHeap.add(liveMegabytes(clients[0].process().pid()));
    }

    board.enter(Stage.RELEASE);
    await()
        .atMost(TIMEOUT)
        .until(() -> board.count(Count.RELEASED_ALL) == PROCESSES * CLIENTS_PER_PROCESS);
    await().atMost(TIMEOUT).until(() -> testbed.operator().locks(GROUP).isEmpty());
    board.enter(Stage.ACQUIRE_ALL);
    await().atMost(TIMEOUT).until(() -> board.count(Count.FINAL_ACQUISITIONS) == LOCKS);
    assertThat(testbed.operator().locks(GROUP).size()).isEqualTo(LOCKS);
    assertLocksKeptExceptBy(-1);
    assertNoGrowth("the coordinator", coordinatorHeap);
    assertNoGrowth("the clients", clientHeap);
  }

  private void runRound(int round) throws InterruptedException {
    long end = System.nanoTime() + ROUND.toNanos();
    int leader = cluster.awaitLeader(TIMEOUT);
    Machine leading = testbed.machine(cluster.id(leader));
    switch (round % 4) {
      case 0 -> leading.freeze();
      case 1 -> cluster.kill9(leader == 0 ? 1 : leader);
      case 2 -> leading.partitionFrom(coordinators().filter(other -> other != leading).toList());
      default -> testbed.machines().network().reset(leading.name());
    }
    repairAfter(FAULT);
    assertLocksKeptExceptBy(-1);

    int victim = 1 + round / 3 % (PROCESSES - 1);
    switch (round % 3) {
      case 0 -> machine(victim).isolate();
      case 1 -> machine(victim).freeze();
      default -> {
        clients[victim].kill9();
        startClients(victim);
      }
    }
    repairAfter(round % 3 == 2 ? Duration.ZERO : TTL.plus(FAULT));
    TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    assertLocksKeptExceptBy(victim);
  }

  /** Ends the fault after that time, and waits until every process gets locks again. */
  private void repairAfter(Duration fault) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(fault.toNanos());
    testbed.machines().heal();

    cluster.startAll();
    cluster.awaitServing();
    for (int process : IntStream.range(0, PROCESSES).toArray()) {
      long enough = board.count(process, Count.GRANTED) + CLIENTS_PER_PROCESS;
      await().atMost(TIMEOUT).until(() -> board.count(process, Count.GRANTED) > enough);
    }
  }

  private void assertLocksKeptExceptBy(int victim) {
    assertThat(board.count(Count.HELD_TWICE)).as("locks held twice").isZero();
    for (int process = 0; process < PROCESSES; process++) {
      long lost = board.count(process, Count.LOST);
      if (process != victim) {
        assertThat(lost - losses[process]).as("locks that process %d lost", process).isZero();
      }
      losses[process] = lost;
    }
  }

  /** Compares the minima of the second and the last quarter, because the Raft log's size varies. */
  private static void assertNoGrowth(String owner, List<Double> megabytes) {
    int quarter = Math.max(1, ROUNDS / 4);
    assertThat(Collections.min(megabytes.subList(ROUNDS - quarter, ROUNDS)))
        .as("heap of %s, whose samples are %s", owner, megabytes)
        .isLessThanOrEqualTo(Collections.min(megabytes.subList(quarter, 2 * quarter)) + 3);
  }

  /** Returns the size of the JVM's live objects after a full GC. */
  private double liveMegabytes(long pid) {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String histogram =
        Programs.run(testbed.directory(), List.of(jcmd, Long.toString(pid), "GC.class_histogram"));
    return Long.parseLong(histogram.replaceFirst("(?s).*Total +\\d+ +(\\d+).*", "$1")) / 1e6;
  }

  private void startClients(int process) {
    Machine machine = machine(process);
    clients[process] =
        machine.start(
            "clients",
            machine.java(
                List.of("-Xmx128m"),
                LockClientsMain.class,
                testbed.directory().resolve("board").toString(),
                Integer.toString(process),
                String.join(",", cluster.endpoints()),
                GROUP));
  }

  private Machine machine(int process) {
    return testbed.machine("clients-" + process);
  }

  private Stream<Machine> coordinators() {
    return IntStream.range(0, cluster.size()).mapToObj(i -> testbed.machine(cluster.id(i)));
  }
}
