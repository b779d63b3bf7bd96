package io.baton.health.problem;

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
      List<Long> times =
          failures.getAtMillisList().stream()
              .filter(at -> facts.nowMillis() - at < WINDOW_MILLIS)
              .toList();
      if (times.size() >= MIN_FAILURES
          && facts.nowMillis() - times.get(times.size() - 1) < quietMillis(times)) {
        found.accept(problem(failures, times));
      }
    }
  }

  private static long quietMillis(List<Long> times) {
    return IntStream.range(times.size() - MIN_FAILURES + 1, times.size())
        .mapToLong(i -> 2 * (times.get(i) - times.get(i - 1)))
        .reduce(MIN_QUIET_MILLIS, Math::max);
  }

  private static Problem problem(RecentFailures failures, List<Long> times) {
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
            "fix the cause in the service; to see all failures",
            "baton history " + failures.getGroup() + " --handovers"));
  }
}
