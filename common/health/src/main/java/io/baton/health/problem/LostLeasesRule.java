package io.baton.health.problem;

import io.baton.files.Quantities;
import io.baton.files.internal.fitness.TrackRecord;
import io.baton.health.TimeText;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.RecentFailures;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Reports a group whose holders keep losing their leases, as when renewals are late or processes
 * die. A member's track record does not show that. Such a group looks healthy between two losses,
 * so the problem lasts until the next one is clearly overdue.
 */
public final class LostLeasesRule {

  /** The number of losses that is reported. */
  public static final int MIN_FAILURES = TrackRecord.TOLERATED_FAILURES + 1;

  /** The age after which a failure no longer counts. */
  public static final long WINDOW_MILLIS = 10 * 60_000;

  private static final long MIN_QUIET_MILLIS = 30_000;

  private LostLeasesRule() {}

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    for (RecentFailures failures : facts.status().getRecentFailuresList()) {
      if (failures.getGroup().equals(group.name()) && !isCrashLoop(group, failures)) {
        long now = facts.nowMillis();
        List<Long> times =
            failures.getAtMillisList().stream().filter(at -> now - at < WINDOW_MILLIS).toList();
        if (times.size() >= MIN_FAILURES && now - times.getLast() < quietMillis(times)) {
          found.accept(problem(group, failures, times));
        }
      }
    }
  }

  private static boolean isCrashLoop(GroupFacts group, RecentFailures failures) {
    return !isLapse(failures)
        && group.members().stream().anyMatch(member -> MemberRules.loops(group, member));
  }

  /** A member that loses contact says nothing about its service. */
  private static boolean isLapse(RecentFailures failures) {
    return failures.getCause() == Cause.CAUSE_SESSION_EXPIRED
        || failures.getCause() == Cause.CAUSE_LAPSED;
  }

  /** Returns the time after the last loss at which the next one is clearly overdue. */
  private static long quietMillis(List<Long> times) {
    return IntStream.range(times.size() - MIN_FAILURES + 1, times.size())
        .mapToLong(i -> 2 * (times.get(i) - times.get(i - 1)))
        .reduce(MIN_QUIET_MILLIS, Math::max);
  }

  private static Problem problem(GroupFacts group, RecentFailures failures, List<Long> times) {
    String advice =
        isLapse(failures)
            ? "renewals did not succeed within the TTL of "
                + Quantities.textOfMillis(group.group().getSpec().getTtlMillis())
                + ", so raise the group's ttl, or check for crashes, the load on the members' and the"
                + " coordinators' machines, and the network path between them"
            : "fix the cause in the service or its checks";
    return group.problem(
        ProblemCode.LEASES_LOST,
        "",
        "%s keeps losing its active member: %d times in %s, the last on %s (%s%s)"
            .formatted(
                group.name(),
                times.size(),
                TimeText.span(times.getLast() - times.getFirst()),
                failures.getMember(),
                failures.getCause().name().replace("CAUSE_", ""),
                failures.getDetail().isEmpty() ? "" : ": " + failures.getDetail()),
        new Remedy(advice + "; to see all failures", group.command("history") + " --handovers"));
  }
}
