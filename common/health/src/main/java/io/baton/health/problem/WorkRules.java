package io.baton.health.problem;

import io.baton.health.GroupHealth;
import io.baton.health.ReadinessCode;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.UnwatchedMember;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports work that hangs or keeps failing, although its member renews its session. */
final class WorkRules {

  private static final Remedy FIND_HANG =
      Remedy.advice("restart the member; its log shows where the work waits");

  private WorkRules() {}

  /** Returns whether the member reports that the work under its role hangs. */
  static boolean hangs(Member member) {
    String detail = member.getReadinessDetail();
    return GroupHealth.isUnhealthy(member)
        && (ReadinessCode.STUCK.isCodeOf(detail) || ReadinessCode.STALLED.isCodeOf(detail));
  }

  /** Reports the members whose agents are too old to say that they cannot watch their work. */
  static void checkAgents(ProblemFacts facts, Consumer<Problem> found) {
    for (UnwatchedMember each : facts.status().getUnwatchedMembersList()) {
      found.accept(
          Problem.ofGroup(
              ProblemCode.WORK_UNWATCHED,
              each.getGroup(),
              each.getMember(),
              "%s of %s is not protected by max-silence, because its agent does not know the setting"
                  .formatted(each.getMember(), each.getGroup()),
              Remedy.advice("upgrade the member to Baton 0.6.0 or later")));
    }
  }

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    Optional<Lease> named =
        GroupHealth.isNotWorking(group.group())
            ? GroupHealth.activeLeases(group.group()).stream().findFirst()
            : Optional.empty();
    named.ifPresent(lease -> found.accept(notWorking(group, lease)));
    for (Member member : group.members()) {
      if (!hangs(member)) {
        verdict(group, member).ifPresent(found);
      } else if (named.filter(lease -> lease.getMember().equals(member.getId())).isEmpty()) {
        String text = " hangs, and is no standby until that work ends: ";
        found.accept(problem(group, ProblemCode.MEMBER_HUNG, member, text, FIND_HANG));
      }
    }
  }

  /** Names a holder with its fault and the evidence. */
  static String describeHolder(GroupFacts group, Lease lease) {
    String id = lease.getMember();
    String evidence =
        group.members().stream()
            .filter(member -> member.getId().equals(id) && !member.getReadinessDetail().isEmpty())
            .map(member -> " (" + member.getReadinessDetail() + ")")
            .findFirst()
            .orElse("");
    return id + " " + GroupHealth.describeFault(lease) + evidence;
  }

  /** Names one holder, because the evidence of each is long. */
  private static Problem notWorking(GroupFacts group, Lease lease) {
    String id = lease.getMember();
    return group.problem(
        ProblemCode.NOT_WORKING,
        "",
        group.name() + " has no working member: " + describeHolder(group, lease),
        switch (lease.getFault()) {
          case HOLDER_FAULT_HANGS ->
              Remedy.advice("restart " + id + "; its log shows where the work waits");
          case HOLDER_FAULT_NOT_STOPPED -> HandoverRules.remedyForStall(id);
          default -> new Remedy("fix the cause of the failures", group.command("history"));
        });
  }

  /** Returns the problem of a verdict that does not concern the member's role as a whole. */
  private static Optional<Problem> verdict(GroupFacts group, Member member) {
    String detail = member.getReadinessDetail();
    if (ReadinessCode.STUCK.isCodeOf(detail)) {
      return Optional.of(
          problem(group, ProblemCode.WORK_STUCK, member, " has work that hangs: ", FIND_HANG));
    }
    if (ReadinessCode.STALLED.isCodeOf(detail)) {
      Remedy limit =
          new Remedy(
              "if the work is never silent for so long, let Baton replace such a member",
              group.command("group set") + " --max-silence DURATION");
      return Optional.of(
          problem(group, ProblemCode.WORK_SILENT, member, " is unusually silent: ", limit));
    }
    if (ReadinessCode.UNWATCHED.isCodeOf(detail)) {
      Remedy signs = Remedy.advice("let the work report its progress, or give it a health check");
      String text = " is not protected by max-silence: ";
      return Optional.of(problem(group, ProblemCode.WORK_UNWATCHED, member, text, signs));
    }
    return Optional.empty();
  }

  private static Problem problem(
      GroupFacts group, ProblemCode code, Member member, String text, Remedy remedy) {
    String id = member.getId();
    return group.problem(code, id, group.describe(id) + text + member.getReadinessDetail(), remedy);
  }
}
