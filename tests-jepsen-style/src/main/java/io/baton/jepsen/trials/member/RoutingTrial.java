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
  private enum Move {
    SWITCHOVER,
    KILL
  }

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    TrialEvaluation judgement = new TrialEvaluation(TimeBounds.NONE);
    out.println(
        "| routing | change | failed requests | failure window, ms | highest latency, ms |");
    out.println("| --- | --- | --- | --- | --- |");
    try (SchedulingDelayProbe canary = SchedulingDelayProbe.start();
        RoutingCluster stage = RoutingCluster.open(SwitchableServiceMain::supervised)) {
      for (RoutingMethod way : RoutingMethod.values()) {
        if (way.obstacle().isPresent()) {
          out.println("skipped: " + way.obstacle().get());
          continue;
        }
        String unused = stage.settle();
        int port = stage.lead(way);
        for (Move change : Move.values()) {
          out.println(row(way, change, port, options.trials(), stage, judgement, canary));
        }
      }
      if (judgement.isBroken()) {
        out.println("logs are in " + stage.keepFiles());
      }
    }
    judgement.summary().forEach(out::println);
    return judgement.verdict();
  }

  private static String row(
      RoutingMethod way,
      Move change,
      int port,
      int trials,
      RoutingCluster stage,
      TrialEvaluation judgement,
      SchedulingDelayProbe canary)
      throws InterruptedException {
    List<TimedRequests.Totals> outcomes = new ArrayList<>();
    for (int i = 0; i < trials; i++) {
      String active = stage.settle();
      canary.begin();
      TimedRequests.Totals outcome;
      try (TimedRequests requests = new TimedRequests(port)) {
        TimeUnit.MILLISECONDS.sleep(BEFORE_MILLIS);
        if (change == Move.SWITCHOVER) {
          stage.switchover();
        } else {
          stage.kill(active);
        }
        TimeUnit.MILLISECONDS.sleep(AFTER_MILLIS);
        outcome = requests.end();
      }
      outcomes.add(outcome);
      boolean broken =
          way == RoutingMethod.PROXY && change == Move.SWITCHOVER && outcome.failed() > 0;
      String line =
          judgement.add(
              new TrialResult(
                  outcome.windowMillis(),
                  "",
                  broken ? List.of(outcome.failed() + " requests failed") : List.of()),
              canary.worstMillis());
      assert !line.isEmpty();
    }
    return String.format(
        Locale.ROOT,
        "| %s | %s | %s | %s | %s |",
        way,
        change == Move.SWITCHOVER ? "switchover" : "kill -9",
        range(outcomes.stream().map(outcome -> (double) outcome.failed()).toList()),
        range(outcomes.stream().map(TimedRequests.Totals::windowMillis).toList()),
        range(outcomes.stream().map(TimedRequests.Totals::slowestMillis).toList()));
  }

  /** Formats the median, followed by the maximum in parentheses. */
  private static String range(List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    return String.format(
        Locale.ROOT, "%.0f (%.0f)", sorted.get(sorted.size() / 2), sorted.get(sorted.size() - 1));
  }
}
