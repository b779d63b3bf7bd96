package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.locks.LockCluster;
import io.baton.jepsen.locks.SharedLockBoard;
import io.baton.jepsen.locks.SharedLockBoard.Count;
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
  private static final Duration TRIAL = Duration.ofSeconds(30);
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final long HARM_SECONDS = 3;
  private static final int CLIENTS = SharedLockBoard.PROCESSES * SharedLockBoard.CLIENTS_EACH;

  /**
   * The number of heap samples whose minimum is compared, because the heap size varies with the
   * Raft log.
   */
  private static final int LOOKS = 5;

  private static final double MOST_GROWTH_MEGABYTES = 3;

  private final LockCluster stage;
  private final LocalCluster cluster;
  private final SharedLockBoard board;
  private final TrialLog transcript;
  private final Duration ttl;
  private final List<Double> coordinatorHeap = new ArrayList<>();
  private final List<Double> clientHeap = new ArrayList<>();
  private final long[] excused = new long[SharedLockBoard.PROCESSES];

  private ManyLocksTrial(LockCluster stage, TrialLog transcript, Duration ttl) {
    this.stage = stage;
    this.cluster = stage.cluster();
    this.board = stage.board();
    this.transcript = transcript;
    this.ttl = ttl;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog transcript = new TrialLog(out);
      try (LockCluster stage = new LockCluster()) {
        new ManyLocksTrial(stage, transcript, options.ttl().orElse(TTL)).run(options.trials());
        if (transcript.count() > 0) {
          stage.cluster().keepFiles();
        }
      }
      return transcript.conclude("locks");
    };
  }

  private void run(int trials) throws InterruptedException {
    stage.createGroup(ttl);
    IntStream.range(0, SharedLockBoard.PROCESSES).forEach(stage::start);
    Await.until(
        "most locks to be acquired",
        PATIENCE,
        () -> board.count(Count.GRANTED) > SharedLockBoard.LOCKS * 3 / 4);
    for (int trial = 0; trial < trials; trial++) {
      one(trial);
    }
    gather();
    judgeMemory("the coordinator", coordinatorHeap);
    judgeMemory("the clients", clientHeap);
    transcript.say(
        "%d grants; %d held twice; %d lost by their holders; %d attempts without a response",
        board.count(Count.GRANTED),
        board.count(Count.HELD_TWICE),
        board.count(Count.LOST),
        board.count(Count.UNANSWERED));
    if (board.count(Count.HELD_TWICE) > 0) {
      transcript.broken("a lock was held twice, or its epoch did not increase");
    }
  }

  private void one(int trial) throws InterruptedException {
    long end = System.nanoTime() + TRIAL.toNanos();
    String first = harmCoordinator(trial);
    awaitGrants();
    int process = 1 + trial / 3 % (SharedLockBoard.PROCESSES - 1);
    judgeLosses(-1);
    String second = harmClients(trial, process);
    awaitGrants();
    TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    judgeLosses(process);
    coordinatorHeap.add(LockCluster.liveMegabytes(cluster.pid(0)));
    clientHeap.add(LockCluster.liveMegabytes(stage.takers(0).process().pid()));
    transcript.say(
        "%2d  %-22s %-16s %7d grants, %5d claims; heaps: coordinator %5.1f MB, clients %4.1f MB",
        trial + 1,
        first,
        second,
        board.count(Count.GRANTED),
        stage.claims(),
        coordinatorHeap.get(trial),
        clientHeap.get(trial));
  }

  private String harmCoordinator(int trial) throws InterruptedException {
    int leader = cluster.awaitLeader(PATIENCE);
    int mortal = leader == 0 ? 1 : leader;
    String said =
        switch (trial % 4) {
          case 0 -> endure("leader frozen", LockCluster.thaw(cluster.hold(leader)), HARM_SECONDS);
          case 1 -> {
            cluster.kill9(mortal);
            yield endure(
                mortal == leader ? "leader killed" : "follower killed",
                () -> cluster.start(mortal),
                HARM_SECONDS);
          }
          case 2 -> endure("leader partitioned", stage.isolate(leader), HARM_SECONDS);
          default -> endure("connections reset", stage.reset(leader), 0);
        };
    cluster.awaitServing();
    return said;
  }

  private String harmClients(int trial, int process) throws InterruptedException {
    long seconds = ttl.toSeconds() + HARM_SECONDS;
    return switch (trial % 3) {
      case 0 -> endure("clients cut off", stage.cutOff(process), seconds);
      case 1 -> endure("clients frozen", LockCluster.thaw(stage.takers(process).hold()), seconds);
      default -> {
        stage.takers(process).kill9();
        yield endure("clients killed", () -> stage.start(process), 0);
      }
    };
  }

  private static String endure(String harm, FaultRepair repair, long seconds)
      throws InterruptedException {
    try {
      TimeUnit.SECONDS.sleep(seconds);
    } finally {
      repair.repair();
    }
    return harm;
  }

  private void awaitGrants() throws InterruptedException {
    for (int i = 0; i < SharedLockBoard.PROCESSES; i++) {
      int process = i;
      long enough = board.count(process, Count.GRANTED) + SharedLockBoard.CLIENTS_EACH;
      Await.until(
          "grants to process " + process,
          PATIENCE,
          () -> board.count(process, Count.GRANTED) > enough);
    }
  }

  private void judgeLosses(int harmed) {
    for (int process = 0; process < SharedLockBoard.PROCESSES; process++) {
      long lost = board.count(process, Count.LOST);
      if (process != harmed && lost > excused[process]) {
        transcript.broken(
            "process %d lost %d locks although it had no fault", process, lost - excused[process]);
      }
      excused[process] = lost;
    }
  }

  /**
   * Checks that no claim remains after all locks are released, and that every lock can then be
   * acquired.
   */
  private void gather() throws InterruptedException {
    board.enter(SharedLockBoard.Stage.RELEASE);
    Await.until(
        "all clients to release their locks", PATIENCE, () -> board.count(Count.EMPTY) == CLIENTS);
    Await.until(
        "all claims to be removed", PATIENCE, () -> stage.countClaims().equals(Optional.of(0)));
    board.enter(SharedLockBoard.Stage.GATHER);
    Await.until(
        "every lock to be acquired",
        PATIENCE,
        () -> board.count(Count.GATHERED) == SharedLockBoard.LOCKS);
    judgeLosses(-1);
    int claims = stage.claims();
    transcript.say(
        "all locks were released and no claim remained; then %d locks were held at once", claims);
    if (claims != SharedLockBoard.LOCKS) {
      transcript.broken(
          "the number of claims differs from the %d locks that the clients hold",
          SharedLockBoard.LOCKS);
    }
  }

  private void judgeMemory(String whose, List<Double> looks) {
    if (looks.size() < 3 * LOOKS) {
      transcript.say("skipped: the memory check of %s, which needs %d trials", whose, 3 * LOOKS);
      return;
    }
    double early = Collections.min(looks.subList(LOOKS, 2 * LOOKS));
    double late = Collections.min(looks.subList(looks.size() - LOOKS, looks.size()));
    transcript.say(
        "the heap of %s: %.1f MB early in the run, %.1f MB at the end", whose, early, late);
    if (late > early + MOST_GROWTH_MEGABYTES) {
      transcript.broken("the heap of %s is growing", whose);
    }
  }
}
