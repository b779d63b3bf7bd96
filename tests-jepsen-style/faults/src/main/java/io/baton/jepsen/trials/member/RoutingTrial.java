package io.baton.jepsen.trials.member;

import io.baton.jepsen.addresses.RoutingCluster;
import io.baton.jepsen.addresses.RoutingMethod;
import io.baton.jepsen.addresses.SwitchableServiceMain;
import io.baton.jepsen.addresses.TimedRequests;
import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TrialEvaluation;
import io.baton.jepsen.trials.TrialOptions;
import io.baton.jepsen.trials.TrialResult;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Sends 500 requests per second to one stable address while the active member changes, with each
 * {@link RoutingMethod}. No request may fail in a switchover through {@code baton proxy}.
 */
public final class RoutingTrial implements Experiment {
  private static final long BEFORE_MILLIS = 1_000;
  private static final long AFTER_MILLIS = 3_000;

  /** The cause of the change of the active member. */
  private enum Change {
    SWITCHOVER,
    KILL
  }

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    TrialEvaluation evaluation = new TrialEvaluation(TimeBounds.NONE);
    out.println(
        "| routing | change | failed requests | failure window, ms | highest latency, ms |");
    out.println("| --- | --- | --- | --- | --- |");
    try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start();
        RoutingCluster cluster = RoutingCluster.open(SwitchableServiceMain::runArguments)) {
      for (RoutingMethod method : RoutingMethod.values()) {
        if (method.skipReason().isPresent()) {
          out.println("skipped: " + method.skipReason().get());
          continue;
        }
        String unused = cluster.awaitActiveAndStandby();
        int port = cluster.startRouting(method);
        for (Change change : Change.values()) {
          out.println(row(method, change, port, options.trials(), cluster, evaluation, delayProbe));
        }
      }
      if (evaluation.hasViolations()) {
        out.println("logs are in " + cluster.keepFiles());
      }
    }
    evaluation.summary().forEach(out::println);
    return evaluation.exitStatus();
  }

  private static String row(
      RoutingMethod method,
      Change change,
      int port,
      int trials,
      RoutingCluster cluster,
      TrialEvaluation evaluation,
      SchedulingDelayProbe delayProbe)
      throws InterruptedException {
    List<TimedRequests.Totals> outcomes = new ArrayList<>();
    for (int i = 0; i < trials; i++) {
      String active = cluster.awaitActiveAndStandby();
      delayProbe.reset();
      TimedRequests.Totals outcome;
      try (TimedRequests requests = new TimedRequests(port)) {
        TimeUnit.MILLISECONDS.sleep(BEFORE_MILLIS);
        if (change == Change.SWITCHOVER) {
          cluster.switchover();
        } else {
          cluster.kill(active);
        }
        TimeUnit.MILLISECONDS.sleep(AFTER_MILLIS);
        outcome = requests.end();
      }
      outcomes.add(outcome);
      boolean violated =
          method == RoutingMethod.PROXY && change == Change.SWITCHOVER && outcome.failed() > 0;
      String line =
          evaluation.add(
              new TrialResult(
                  outcome.windowMillis(),
                  "",
                  violated ? List.of(outcome.failed() + " requests failed") : List.of()),
              delayProbe.maxDelayMillis());
      assert !line.isEmpty();
    }
    return String.format(
        Locale.ROOT,
        "| %s | %s | %s | %s | %s |",
        method,
        change == Change.SWITCHOVER ? "switchover" : "kill -9",
        medianAndMax(outcomes.stream().map(outcome -> (double) outcome.failed()).toList()),
        medianAndMax(outcomes.stream().map(TimedRequests.Totals::windowMillis).toList()),
        medianAndMax(outcomes.stream().map(TimedRequests.Totals::slowestMillis).toList()));
  }

  /** Formats the median, followed by the maximum in parentheses. */
  private static String medianAndMax(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return String.format(
        Locale.ROOT, "%.0f (%.0f)", sorted.get(sorted.size() / 2), sorted.get(sorted.size() - 1));
  }
}
