package io.baton.health.problem;

import io.baton.health.GroupHealth;
import io.baton.health.ReleaseDescriptions;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.PendingRelease;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The problems of handovers that are waiting for a member to stop or to start. */
final class HandoverRules {

  private HandoverRules() {}

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    List<Lease> releasing = GroupHealth.releasingLeases(group.group());
    Optional<Lease> stalled = releasing.stream().filter(GroupHealth::hasNotStopped).findFirst();
    if (stalled.isPresent() && !GroupHealth.isNotWorking(group.group())) {
      found.accept(stalled(group, stalled.get()));
    } else if (stalled.isEmpty() && !releasing.isEmpty()) {
      found.accept(pending(group, releasing, facts.nowMillis()));
    }
    Set<String> reported = new HashSet<>();
    for (Lease lease : GroupHealth.slowToStart(group.group(), facts.nowMillis())) {
      if (reported.add(lease.getMember())) {
        found.accept(
            group
                .problem(
                    ProblemCode.PROMOTION_SLOW,
                    lease.getMember(),
                    lease.getMember() + " has not finished its promotion in " + group.name(),
                    Remedy.advice("check its log"))
                .since(lease.getGrantedAtMillis()));
      }
    }
  }

  /** Reports one slot of several. If no slot works, {@link WorkRules} reports the group. */
  private static Problem stalled(GroupFacts group, Lease lease) {
    String text =
        "slot %d of %s has no working member: %s"
            .formatted(lease.getSlot(), group.name(), WorkRules.describeHolder(group, lease));
    return group
        .problem(ProblemCode.NOT_WORKING, "", text, remedyForStall(lease.getMember()))
        .since(lease.getRelease().getRequestedAtMillis());
  }

  static Remedy remedyForStall(String member) {
    return Remedy.advice(
        "wait, or restart %s; a handover with --force starts the successor beside that work"
            .formatted(member));
  }

  private static Problem pending(GroupFacts group, List<Lease> leases, long nowMillis) {
    Lease first = leases.get(0);
    PendingRelease release = first.getRelease();
    String text =
        "%s is finishing its work (%s), %s%s"
            .formatted(
                group.describe(first.getMember()),
                ReleaseDescriptions.origin(release),
                ReleaseDescriptions.progress(release, nowMillis),
                leases.size() == 1 ? "" : "; " + leases.size() + " handovers are pending");
    return group
        .problem(ProblemCode.HANDOVER_PENDING, "", text, remedy(group, first))
        .since(release.getRequestedAtMillis());
  }

  private static Remedy remedy(GroupFacts group, Lease lease) {
    return switch (lease.getRelease().getCause()) {
      case CAUSE_SWITCHOVER ->
          new Remedy(
              "wait, or end it with --abort or --force",
              group.command("switchover")
                  + (lease.getSlot() == 0 ? "" : " --slot " + lease.getSlot())
                  + " --from "
                  + lease.getMember()
                  + " --force");
      case CAUSE_DRAINED ->
          Remedy.advice("wait, or repeat the baton drain command with --force or --abort");
      default -> Remedy.advice("wait; if it takes too long, check the member's log");
    };
  }
}
