package io.baton.health.problem;

import io.baton.health.GroupHealth;
import io.baton.health.MemberWarning;
import io.baton.health.TakeoverText;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Obstacle;
import java.util.Optional;
import java.util.function.Consumer;

/** The problems that members report about themselves, or have shown. */
final class MemberRules {

  private MemberRules() {}

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    for (Member member : group.members()) {
      String id = member.getId();
      startFailure(member)
          .map(failure ->
              group.problem(
                  ProblemCode.CANNOT_START, id, group.describe(id) + failure, startRemedy(member)))
          .ifPresent(found);
      if (GroupHealth.isUnhealthy(member) && !WorkRules.hangs(member)) {
        found.accept(
            group.problem(
                ProblemCode.MEMBER_UNHEALTHY,
                id,
                group.describe(id) + " reports that it is unhealthy" + detail(member),
                Remedy.advice("fix the cause; its log has the details")));
      }
      for (MemberWarning warning : MemberWarning.values()) {
        if (warning != MemberWarning.COMMAND_BROKEN && warning.appliesTo(member)) {
          found.accept(
              group.problem(
                  warning.problem(),
                  id,
                  group.describe(id) + " is " + warning.condition(),
                  Remedy.advice(warning.remedy())));
        }
      }
    }
  }

  /** Describes why the member cannot start, by its obstacle or the code of its readiness. */
  private static Optional<String> startFailure(Member member) {
    if (member.getEpoch() != 0 || member.getObstacle() == Obstacle.OBSTACLE_ROLLOUT_FAILED) {
      return Optional.empty();
    }
    if (member.getObstacle() == Obstacle.OBSTACLE_CANNOT_START) {
      boolean repeats =
          MemberWarning.COMMAND_BROKEN.appliesTo(member)
              || member.getObstacleDetail().contains(member.getReadinessDetail());
      return Optional.of(" " + TakeoverText.obstacle(member) + (repeats ? "" : detail(member)));
    }
    return MemberWarning.COMMAND_BROKEN.appliesTo(member)
        ? Optional.of(" is " + MemberWarning.COMMAND_BROKEN.condition())
        : Optional.empty();
  }

  /** A check runs again by itself, but nothing repeats the start of a standby. */
  private static Remedy startRemedy(Member member) {
    return Remedy.advice(
        member.getStartFailed() || MemberWarning.COMMAND_BROKEN.appliesTo(member)
            ? MemberWarning.COMMAND_BROKEN.remedy()
            : "fix the cause in the service or its checks; its log has the details");
  }

  private static String detail(Member member) {
    return member.getReadinessDetail().isEmpty() ? "" : ": " + member.getReadinessDetail();
  }
}
