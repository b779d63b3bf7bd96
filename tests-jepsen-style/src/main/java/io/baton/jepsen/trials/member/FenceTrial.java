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
import java.util.List;

/**
 * Freezes writers in the middle of transactions, on each database that the fence supports. Nothing
 * that a writer writes afterwards may be committed, and its successor must not wait for it. A
 * control run without the fence shows what the fence prevents.
 */
public final class FenceTrial implements Experiment {
  private static final long CLAIM_MILLIS = 1_000;
  private static final int BARE_TRIALS = 5;

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    int worst = KEPT;
    try (SchedulingDelayProbe canary = SchedulingDelayProbe.start()) {
      for (DatabaseServer.Kind kind : DatabaseServer.Kind.values()) {
        if (kind.obstacle().isPresent()) {
          out.println("skipped: " + kind.obstacle().get());
        } else {
          worst = Experiment.worse(worst, run(kind, options.trials(), canary, out));
        }
      }
    }
    return worst;
  }

  private static int run(
      DatabaseServer.Kind kind, int trials, SchedulingDelayProbe canary, PrintStream out)
      throws InterruptedException {
    try (DatabaseServer database = DatabaseServer.start(kind)) {
      out.println(kind + ": a writer is frozen until its successor has claimed the fence");
      TrialEvaluation judgement = new TrialEvaluation(TimeBounds.maximum(CLAIM_MILLIS));
      try (FrozenWriter writer = FrozenWriter.open(database, true)) {
        for (int i = 0; i < trials; i++) {
          canary.begin();
          FrozenWriter.Result outcome = writer.freeze();
          List<String> broken =
              outcome.late() == 0
                  ? List.of()
                  : List.of(outcome.late() + " writes with a stale epoch were committed");
          String line =
              judgement.add(
                  new TrialResult(outcome.claimMillis(), "", broken), canary.worstMillis());
          if (trials <= 20 || !broken.isEmpty()) {
            out.println(line);
          }
        }
      }
      judgement.summary().forEach(out::println);
      out.println("without the fence: " + damage(database) + " stale writes were committed");
      out.println();
      return judgement.verdict();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static int damage(DatabaseServer database) throws InterruptedException, SQLException {
    int late = 0;
    try (FrozenWriter writer = FrozenWriter.open(database, false)) {
      for (int i = 0; i < BARE_TRIALS; i++) {
        late += writer.freeze().late();
      }
    }
    return late;
  }
}
