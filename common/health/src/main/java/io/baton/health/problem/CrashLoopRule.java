package io.baton.health.problem;

import io.baton.files.Quantities;
import io.baton.health.TimeText;
import io.baton.proto.v1.RecentFailures;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Reports a group whose active members keep failing. Such a group looks healthy between two
 * failures, so the problem lasts until the next failure is clearly overdue.
 */
public final class CrashLoopRule {

  /** The number of consecutive failures that makes a loop. */
  public static final int MIN_FAILURES = 4;

  /** The age after which a failure no longer counts. */
  public static final long WINDOW_MILLIS = 10 * 60_000;

  private static final long MIN_QUIET_MILLIS = 30_000;

  private CrashLoopRule() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    for (RecentFailures failures : facts.status().getRecentFailuresList()) {
      List<Long> times = recent(failures.getAtMillisList(), facts.nowMillis());
      if (remainingMillis(times, facts.nowMillis()) > 0) {
        found.accept(problem(facts, failures, times));
      }
    }
  }

  /** Returns the times of the failures that still count. */
  public static List<Long> recent(List<Long> failedAtMillis, long nowMillis) {
    return failedAtMillis.stream().filter(at -> nowMillis - at < WINDOW_MILLIS).toList();
  }

  /**
   * Returns for how much longer the failures make a loop if no other follows, or 0 if they do not.
   *
   * @param times the times of the failures, oldest first
   */
  public static long remainingMillis(List<Long> times, long nowMillis) {
    int first = times.size() - MIN_FAILURES;
    if (first < 0) {
      return 0;
    }
    long quietMillis =
        IntStream.range(first + 1, times.size())
            .mapToLong(i -> 2 * (times.get(i) - times.get(i - 1)))
            .reduce(MIN_QUIET_MILLIS, Math::max);
    long endMillis =
        Math.min(times.get(times.size() - 1) + quietMillis, times.get(first) + WINDOW_MILLIS);
    return Math.max(0, endMillis - nowMillis);
  }

  private static Problem problem(ProblemFacts facts, RecentFailures failures, List<Long> times) {
    String cause = failures.getCause().name().replace("CAUSE_", "");
    return Problem.ofGroup(
        ProblemCode.CRASH_LOOP,
        failures.getGroup(),
        "",
        "%s keeps failing: %d failures in %s, the last on %s (%s%s)"
            .formatted(
                failures.getGroup(),
                times.size(),
                TimeText.span(times.get(times.size() - 1) - times.get(0)),
                failures.getMember(),
                cause,
                failures.getDetail().isEmpty() ? "" : ": " + failures.getDetail()),
        new Remedy(
            advice(facts, failures) + "; to see all failures",
            "baton history " + failures.getGroup() + " --handovers"));
  }

  /** A member that loses contact says nothing about its service. */
  private static String advice(ProblemFacts facts, RecentFailures failures) {
    return switch (failures.getCause()) {
      case CAUSE_SESSION_EXPIRED, CAUSE_LAPSED ->
          "renewals did not succeed within the TTL"
              + ttl(facts, failures.getGroup())
              + ", so raise the group's ttl, or check the load on the members' and the coordinators'"
              + " machines, and the network path between them";
      case CAUSE_DISCONNECTED ->
          "fix the cause on the members' machines, or in their network path to the coordinators";
      case CAUSE_UNHEALTHY, CAUSE_PROMOTION_FAILED -> "fix the cause in the service or its checks";
      default -> "fix the cause in the service";
    };
  }

  private static String ttl(ProblemFacts facts, String name) {
    return facts.status().getGroupsList().stream()
        .filter(group -> group.getName().equals(name))
        .findFirst()
        .map(group -> " of " + Quantities.textOfMillis(group.getSpec().getTtlMillis()))
        .orElse("");
  }
}
