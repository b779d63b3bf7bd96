package io.baton.jepsen.replication;

import io.baton.jepsen.net.FaultRepair;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** The steps of each fault, which are the same for every system. */
final class FaultProcedures {
  /** How long after the primary's death a system counts as refusing to promote a replica. */
  private static final Duration REFUSAL_TIME = FailoverManager.TTL.multipliedBy(2);

  private static final Duration LAG_TIME = Duration.ofSeconds(1);
  private static final Duration AWAY_TIME = Duration.ofSeconds(20);

  /** A primary that stopped at the end of its lease would pause for at least 10 s. */
  private static final Duration MAX_PAUSE_WHILE_AWAY = Duration.ofSeconds(2);

  private FaultProcedures() {}

  static Observation switchover(DatabaseCluster cluster, Machine primary, Machine replica)
      throws IOException, InterruptedException {
    String response = cluster.manager().switchover(primary, replica);
    cluster.note(response);
    return cluster.awaitConverged().equals(primary)
        ? Observation.ofProblem("the primary did not change: " + response)
        : Observation.NONE;
  }

  static Observation killServer(DatabaseCluster cluster, Machine primary, Machine replica)
      throws InterruptedException {
    long streak = cluster.awaitCommit().streak();
    if (!primary.killProcess(cluster.database().processName())) {
      throw new IllegalStateException(primary + " has no server process");
    }
    // A PostgreSQL backend can outlive its postmaster for a moment.
    cluster.awaitCommit(commit -> commit.streak() != streak);
    return Observation.NONE;
  }

  static Observation killNode(DatabaseCluster cluster, Machine primary, Machine replica)
      throws InterruptedException {
    cluster.kill(primary);
    Commit commit = cluster.awaitCommit();
    long start = System.nanoTime();
    cluster.start(primary);
    cluster.awaitReplicated(primary, commit);
    return new Observation(false, Optional.of(Duration.ofNanos(System.nanoTime() - start)), "");
  }

  /** The replica lacks acknowledged commits, but is within the lag limit. */
  static Observation laggingReplica(DatabaseCluster cluster, Machine primary, Machine replica)
      throws InterruptedException {
    FaultRepair stall = stall(cluster, primary, replica);
    cluster.awaitCommit();
    sleep(LAG_TIME);
    return killDuringStall(
        cluster, primary, stall, cluster.configuration().equals(new Configuration(true, 2)));
  }

  /** All replicas are beyond the lag limit, and the primary has had time to report its position. */
  static Observation staleReplicas(DatabaseCluster cluster, Machine primary, Machine replica)
      throws IOException, InterruptedException {
    FaultRepair stall =
        FaultRepair.all(
            cluster.others(primary).stream().map(other -> stall(cluster, primary, other)).toList());
    try (DatabaseClient client = cluster.connect(primary)) {
      client.writePadding(2 * FailoverManager.MAX_LAG_BYTES);
    }
    cluster.awaitCommit();
    sleep(FailoverManager.RENEWAL_INTERVAL.multipliedBy(2));
    return killDuringStall(cluster, primary, stall, true);
  }

  private static Observation killDuringStall(
      DatabaseCluster cluster, Machine primary, FaultRepair stall, boolean mayRefuse)
      throws InterruptedException {
    // The writes may have resumed in step with a renewal.
    sleep(randomPhase(new Random()));
    cluster.kill(primary);
    boolean refused = mayRefuse && refusesToPromote(cluster);
    if (!refused) {
      cluster.awaitCommit();
    }
    // Not earlier, because the dead primary's kernel would still deliver what it has buffered.
    stall.repair();
    cluster.start(primary);
    return refused ? Observation.REFUSED : Observation.NONE;
  }

  static Observation stalledSwitchover(DatabaseCluster cluster, Machine primary, Machine replica)
      throws IOException, InterruptedException {
    FaultRepair stall = stall(cluster, primary, replica);
    sleep(LAG_TIME);
    cluster.note(cluster.manager().switchover(primary, replica));
    cluster.awaitCommit();
    stall.repair();
    return Observation.NONE;
  }

  static Observation freeze(DatabaseCluster cluster, Machine primary, Machine replica)
      throws InterruptedException {
    FaultRepair freeze = primary.freeze();
    cluster.awaitCommit();
    cluster.note("thawing " + primary);
    freeze.repair();
    return Observation.NONE;
  }

  static Observation coordinatorsAway(DatabaseCluster cluster, Machine primary, Machine replica)
      throws InterruptedException {
    long start = System.nanoTime();
    FaultRepair cut = cutOffCoordinators(cluster);
    sleep(AWAY_TIME);
    Duration pause = cluster.writer().history().longestPause(start, System.nanoTime());
    cluster.note("reconnecting the coordinators");
    cut.repair();
    return judgePauseWhileAway(pause);
  }

  static Observation coordinatorsDown(DatabaseCluster cluster, Machine primary, Machine replica)
      throws InterruptedException {
    long start = System.nanoTime();
    cluster.testbed().joinOutage(AWAY_TIME);
    Duration pause = cluster.writer().history().longestPause(start, System.nanoTime());
    // Restarted servers report the old state until its leases are renewed or have expired.
    sleep(FailoverManager.TTL);
    return judgePauseWhileAway(pause);
  }

  private static Observation judgePauseWhileAway(Duration pause) {
    return pause.compareTo(MAX_PAUSE_WHILE_AWAY) > 0
        ? Observation.ofProblem(
            "writes paused for " + pause.toMillis() + " ms while the coordinators were away")
        : Observation.NONE;
  }

  static FaultRepair cutOffCoordinators(DatabaseCluster cluster) {
    List<String> addresses = cluster.manager().coordinatorAddresses();
    return FaultRepair.all(
        cluster.machines().stream().map(machine -> machine.cutOff(addresses)).toList());
  }

  static boolean refusesToPromote(DatabaseCluster cluster) throws InterruptedException {
    return cluster.writer().next(REFUSAL_TIME, commit -> true).isEmpty();
  }

  /** Interrupts replication, but not the traffic of the failover manager. */
  static FaultRepair stall(DatabaseCluster cluster, Machine primary, Machine replica) {
    return replica.dropFrom(primary, cluster.database().port());
  }

  /** Returns a delay after which every point of the renewal interval is equally likely. */
  static Duration randomPhase(Random random) {
    return Duration.ofMillis(random.nextLong(FailoverManager.RENEWAL_INTERVAL.toMillis()));
  }

  static void sleep(Duration time) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(time.toMillis());
  }
}
