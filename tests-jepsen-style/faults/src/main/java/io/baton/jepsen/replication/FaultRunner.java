package io.baton.jepsen.replication;

import io.baton.jepsen.trials.TrialLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Runs faults, and appends each result to a file at once. The clusters' threads share it. */
final class FaultRunner {
  private final Path file;
  private final TrialLog log;
  private final List<FaultResult> results = new ArrayList<>();

  FaultRunner(Path file, TrialLog log) throws IOException {
    this.file = Files.writeString(file, FaultResult.HEADER + "\n");
    this.log = log;
    log.print("%s", FaultResult.HEADER);
  }

  /** Runs one fault. A cluster that does not converge is built again before its next fault. */
  void run(DatabaseCluster cluster, Fault fault, Random random)
      throws IOException, InterruptedException {
    Duration pause = Duration.ZERO;
    Optional<DatabaseCluster.Audit> audit = Optional.empty();
    Observation observation;
    try {
      cluster.buildIfNeeded();
      Machine primary = cluster.awaitConverged();
      List<Machine> replicas = cluster.others(primary);
      Machine replica = replicas.get(random.nextInt(replicas.size()));
      // One full interval lets the system publish its list of members.
      FaultProcedures.sleep(
          FailoverManager.RENEWAL_INTERVAL.plus(FaultProcedures.randomPhase(random)));
      cluster.note(fault.id() + " with primary " + primary + " and replica " + replica);
      long start = System.nanoTime();
      observation = fault.procedure().run(cluster, primary, replica);
      audit = Optional.of(cluster.audit());
      pause = cluster.writer().history().longestPause(start, System.nanoTime());
    } catch (IOException | RuntimeException e) {
      cluster.abandon(e);
      observation = Observation.ofProblem("did not converge: " + e.getMessage());
    }
    FaultResult result =
        new FaultResult(
            cluster.system(), cluster.configuration(), fault, pause, audit, observation);
    cluster.note(result.line());
    add(result);
  }

  private synchronized void add(FaultResult result) throws IOException {
    results.add(result);
    Files.writeString(file, result.line() + "\n", StandardOpenOption.APPEND);
    log.print("%s", result.line());
    log.recordViolation(result.violations());
  }

  synchronized List<FaultResult> results() {
    return List.copyOf(results);
  }
}
