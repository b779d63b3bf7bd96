package io.baton.health.problem;

import io.baton.health.GroupHealth;
import io.baton.health.MemberWarning;
import io.baton.proto.v1.Member;
import java.util.function.Consumer;

/** The problems that members report about themselves, or have shown. */
final class MemberRules {

  private MemberRules() {}

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    for (Member member : group.members()) {
      String id = member.getId();
      if (member.getStartFailed() && member.getEpoch() == 0) {
        found.accept(
            group.problem(
                ProblemCode.CANNOT_START,
                id,
                group.describe(id) + " could not start when it last got the role" + detail(member),
                Remedy.advice("fix the cause that its log names, and restart the member")));
      }
      if (GroupHealth.isUnhealthy(member)) {
        found.accept(
            group.problem(
                ProblemCode.MEMBER_UNHEALTHY,
                id,
                group.describe(id) + " reports that it is unhealthy" + detail(member),
                Remedy.advice("fix the cause; its log has the details")));
      }
      for (MemberWarning warning : MemberWarning.values()) {
        if (warning.appliesTo(member)) {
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

  private static String detail(Member member) {
    return member.getReadinessDetail().isEmpty() ? "" : ": " + member.getReadinessDetail();
  }
}
