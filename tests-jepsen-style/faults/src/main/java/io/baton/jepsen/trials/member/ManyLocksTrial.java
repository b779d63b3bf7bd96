package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.locks.LockCluster;
import io.baton.jepsen.locks.SharedLockBoard;
import io.baton.jepsen.locks.SharedLockBoard.Count;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TrialLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Runs 100 clients that acquire 10,000 locks. Each trial lasts half a minute, and injects a fault
 * first into a coordinator and then into one client process. Only that process may lose a lock. The
 * first coordinator and the first client process are never killed, so that a memory leak would show
 * in them.
 */
public final class ManyLocksTrial {
  private static final Duration TTL = Duration.ofSeconds(8);
  private static final Duration TRIAL_DURATION = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final long FAULT_SECONDS = 3;
  private static final int CLIENTS =
      SharedLockBoard.PROCESSES * SharedLockBoard.CLIENTS_PER_PROCESS;

  /**
   * The number of heap samples whose minimum is compared, because the heap size varies with the
   * Raft log.
   */
  private static final int HEAP_SAMPLES = 5;

  private static final double MAX_GROWTH_MEGABYTES = 3;

  private final LockCluster lockCluster;
  private final LocalCluster cluster;
  private final SharedLockBoard board;
  private final TrialLog log;
  private final Duration ttl;
  private final List<Double> coordinatorHeap = new ArrayList<>();
  private final List<Double> clientHeap = new ArrayList<>();
  private final long[] knownLosses = new long[SharedLockBoard.PROCESSES];

  private ManyLocksTrial(LockCluster lockCluster, TrialLog log, Duration ttl) {
    this.lockCluster = lockCluster;
    this.cluster = lockCluster.cluster();
    this.board = lockCluster.board();
    this.log = log;
    this.ttl = ttl;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog log = new TrialLog(out);
      try (LockCluster lockCluster = new LockCluster()) {
        new ManyLocksTrial(lockCluster, log, options.ttl().orElse(TTL)).run(options.trials());
        if (log.violationCount() > 0) {
          lockCluster.cluster().keepFiles();
        }
      }
      return log.finish("locks");
    };
  }

  private void run(int trials) throws InterruptedException {
    lockCluster.createGroup(ttl);
    IntStream.range(0, SharedLockBoard.PROCESSES).forEach(lockCluster::start);
    Await.until(
        "most locks to be acquired",
        TIMEOUT,
        () -> board.count(Count.GRANTED) > SharedLockBoard.LOCKS * 3 / 4);
    for (int trial = 0; trial < trials; trial++) {
      runTrial(trial);
    }
    checkAllLocksAvailable();
    checkMemory("the coordinator", coordinatorHeap);
    checkMemory("the clients", clientHeap);
    log.print(
        "%d grants; %d held twice; %d lost by their holders; %d attempts without a response",
        board.count(Count.GRANTED),
        board.count(Count.HELD_TWICE),
        board.count(Count.LOST),
        board.count(Count.UNANSWERED));
    if (board.count(Count.HELD_TWICE) > 0) {
      log.recordViolation("a lock was held twice, or its epoch did not increase");
    }
  }

  private void runTrial(int trial) throws InterruptedException {
    long end = System.nanoTime() + TRIAL_DURATION.toNanos();
    String first = injectCoordinatorFault(trial);
    awaitGrants();
    int process = 1 + trial / 3 % (SharedLockBoard.PROCESSES - 1);
    checkLosses(-1);
    String second = injectClientFault(trial, process);
    awaitGrants();
    TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    checkLosses(process);
    coordinatorHeap.add(LockCluster.liveMegabytes(cluster.pid(0)));
    clientHeap.add(LockCluster.liveMegabytes(lockCluster.clientProcesses(0).process().pid()));
    log.print(
        "%2d  %-22s %-16s %7d grants, %5d claims; heaps: coordinator %5.1f MB, clients %4.1f MB",
        trial + 1,
        first,
        second,
        board.count(Count.GRANTED),
        lockCluster.awaitClaimCount(),
        coordinatorHeap.get(trial),
        clientHeap.get(trial));
  }

  private String injectCoordinatorFault(int trial) throws InterruptedException {
    int leader = cluster.awaitLeader(TIMEOUT);
    int victim = leader == 0 ? 1 : leader;
    String description =
        switch (trial % 4) {
          case 0 ->
              repairAfter("leader frozen", LockCluster.thaw(cluster.freeze(leader)), FAULT_SECONDS);
          case 1 -> {
            cluster.kill9(victim);
            yield repairAfter(
                victim == leader ? "leader killed" : "follower killed",
                () -> cluster.start(victim),
                FAULT_SECONDS);
          }
          case 2 -> repairAfter("leader partitioned", lockCluster.isolate(leader), FAULT_SECONDS);
          default -> repairAfter("connections reset", lockCluster.reset(leader), 0);
        };
    cluster.awaitServing();
    return description;
  }

  private String injectClientFault(int trial, int process) throws InterruptedException {
    long seconds = ttl.toSeconds() + FAULT_SECONDS;
    return switch (trial % 3) {
      case 0 -> repairAfter("clients cut off", lockCluster.cutOff(process), seconds);
      case 1 ->
          repairAfter(
              "clients frozen",
              LockCluster.thaw(lockCluster.clientProcesses(process).freeze()),
              seconds);
      default -> {
        lockCluster.clientProcesses(process).kill9();
        yield repairAfter("clients killed", () -> lockCluster.start(process), 0);
      }
    };
  }

  private static String repairAfter(String description, FaultRepair repair, long seconds)
      throws InterruptedException {
    try {
      TimeUnit.SECONDS.sleep(seconds);
    } finally {
      repair.repair();
    }
    return description;
  }

  private void awaitGrants() throws InterruptedException {
    for (int i = 0; i < SharedLockBoard.PROCESSES; i++) {
      int process = i;
      long enough = board.count(process, Count.GRANTED) + SharedLockBoard.CLIENTS_PER_PROCESS;
      Await.until(
          "grants to process " + process,
          TIMEOUT,
          () -> board.count(process, Count.GRANTED) > enough);
    }
  }

  private void checkLosses(int faultyProcess) {
    for (int process = 0; process < SharedLockBoard.PROCESSES; process++) {
      long lost = board.count(process, Count.LOST);
      if (process != faultyProcess && lost > knownLosses[process]) {
        log.recordViolation(
            "process %d lost %d locks although it had no fault",
            process, lost - knownLosses[process]);
      }
      knownLosses[process] = lost;
    }
  }

  /**
   * Checks that no claim remains after all locks are released, and that every lock can then be
   * acquired.
   */
  private void checkAllLocksAvailable() throws InterruptedException {
    board.enter(SharedLockBoard.Stage.RELEASE);
    Await.until(
        "all clients to release their locks",
        TIMEOUT,
        () -> board.count(Count.RELEASED_ALL) == CLIENTS);
    Await.until(
        "all claims to be removed",
        TIMEOUT,
        () -> lockCluster.countClaims().equals(Optional.of(0)));
    board.enter(SharedLockBoard.Stage.ACQUIRE_ALL);
    Await.until(
        "every lock to be acquired",
        TIMEOUT,
        () -> board.count(Count.FINAL_ACQUISITIONS) == SharedLockBoard.LOCKS);
    checkLosses(-1);
    int claims = lockCluster.awaitClaimCount();
    log.print(
        "all locks were released and no claim remained; then %d locks were held at once", claims);
    if (claims != SharedLockBoard.LOCKS) {
      log.recordViolation(
          "the number of claims differs from the %d locks that the clients hold",
          SharedLockBoard.LOCKS);
    }
  }

  private void checkMemory(String owner, List<Double> samples) {
    if (samples.size() < 3 * HEAP_SAMPLES) {
      log.print("skipped: the memory check of %s, which needs %d trials", owner, 3 * HEAP_SAMPLES);
      return;
    }
    double early = Collections.min(samples.subList(HEAP_SAMPLES, 2 * HEAP_SAMPLES));
    double late = Collections.min(samples.subList(samples.size() - HEAP_SAMPLES, samples.size()));
    log.print("the heap of %s: %.1f MB early in the run, %.1f MB at the end", owner, early, late);
    if (late > early + MAX_GROWTH_MEGABYTES) {
      log.recordViolation("the heap of %s is growing", owner);
    }
  }
}
