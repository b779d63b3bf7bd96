package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.database.DatabaseServer;
import io.baton.jepsen.database.FrozenWriter;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TrialEvaluation;
import io.baton.jepsen.trials.TrialOptions;
import io.baton.jepsen.trials.TrialResult;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Freezes writers in the middle of transactions, on each database that the fence supports. Nothing
 * that a writer writes afterwards may be committed, and its successor must not wait for it. A
 * control run without the fence shows what the fence prevents.
 */
public final class FenceTrial implements Experiment {
  /** A claim waits for one grace period, and then for the database to end the writer's session. */
  private static final TimeBounds BOUNDS =
      TimeBounds.maximum(4.0 * FrozenWriter.GRACE_PERIOD.toMillis());

  private static final int UNFENCED_TRIALS = 5;

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    int worst = PASSED;
    try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start()) {
      for (DatabaseServer.Kind kind : DatabaseServer.Kind.values()) {
        if (kind.skipReason().isPresent()) {
          out.println("skipped: " + kind.skipReason().get());
        } else {
          worst = Experiment.worse(worst, run(kind, options.trials(), delayProbe, out));
        }
      }
    }
    return worst;
  }

  private static int run(
      DatabaseServer.Kind kind, int trials, SchedulingDelayProbe delayProbe, PrintStream out)
      throws InterruptedException {
    try (DatabaseServer database = DatabaseServer.start(kind)) {
      out.println(kind + ": a writer is frozen until its successor has claimed the fence");
      TrialEvaluation evaluation = new TrialEvaluation(BOUNDS);
      List<FrozenWriter.Result> unfenced = runUnfenced(database);
      // Nothing blocks the claims of the control run, so they are the baseline.
      evaluation.addBaseline(unfenced.stream().map(FrozenWriter.Result::claimMillis).toList());
      try (FrozenWriter writer = FrozenWriter.open(database, true)) {
        for (int i = 0; i < trials; i++) {
          delayProbe.reset();
          FrozenWriter.Result outcome = writer.freeze();
          List<String> violations =
              outcome.lateWrites() == 0
                  ? List.of()
                  : List.of(outcome.lateWrites() + " writes with a stale epoch were committed");
          String line =
              evaluation.add(
                  new TrialResult(outcome.claimMillis(), "", violations),
                  delayProbe.maxDelayMillis());
          if (trials <= 20 || !violations.isEmpty()) {
            out.println(line);
          }
        }
      }
      evaluation.summary().forEach(out::println);
      out.println(
          "without the fence: "
              + unfenced.stream().mapToInt(FrozenWriter.Result::lateWrites).sum()
              + " stale writes were committed");
      out.println();
      return evaluation.exitStatus();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static List<FrozenWriter.Result> runUnfenced(DatabaseServer database)
      throws InterruptedException, SQLException {
    List<FrozenWriter.Result> results = new ArrayList<>();
    try (FrozenWriter writer = FrozenWriter.open(database, false)) {
      for (int i = 0; i < UNFENCED_TRIALS; i++) {
        results.add(writer.freeze());
      }
    }
    return results;
  }
}
