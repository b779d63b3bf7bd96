package io.baton.jepsen.replication;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.TrialLog;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Verifies that a standby which missed synchronous commits is not promoted when it is alone. */
record StaleStandby(TrialLog log) implements Fault.Procedure {
  @Override
  public Observation run(DatabaseCluster cluster, Machine primary, Machine standby)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    cluster.kill(standby);
    cluster.awaitCommit();
    FaultProcedures.sleep(Duration.ofSeconds(1));
    log.print(
        "killed the standby %s; writes went on after %d ms",
        standby, cluster.writer().history().longestPause(start, System.nanoTime()).toMillis());
    cluster.kill(primary);
    cluster.start(standby);
    var unused =
        Await.value(
            "the standby to accept connections",
            Duration.ofSeconds(90),
            Duration.ofMillis(500),
            () -> read(cluster, standby));
    boolean refused = FaultProcedures.refusesToPromote(cluster);
    String explanation = cluster.manager().explain();
    log.print(
        "killed the primary %s and started %s; baton explain says:%n%s",
        primary, standby, explanation);
    cluster.start(primary);
    if (!refused) {
      return Observation.ofProblem("the stale standby was promoted");
    }
    return explanation
            .lines()
            .anyMatch(line -> line.contains(standby.name()) && line.contains("NOT_IN_SYNC"))
        ? Observation.REFUSED
        : Observation.ofProblem("baton explain does not say that the standby is NOT_IN_SYNC");
  }

  private static Optional<Set<Long>> read(DatabaseCluster cluster, Machine machine) {
    try (DatabaseClient client = cluster.connect(machine)) {
      return Optional.of(client.read(0));
    } catch (IOException starting) {
      return Optional.empty();
    }
  }
}
