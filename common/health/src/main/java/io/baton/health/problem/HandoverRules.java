package io.baton.health.problem;

import io.baton.health.GroupHealth;
import io.baton.health.ReleaseDescriptions;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.PendingRelease;
import java.util.List;
import java.util.function.Consumer;

/** Reports the handovers that are waiting for a member to finish its work. */
final class HandoverRules {

  private HandoverRules() {}

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    List<Lease> releasing = GroupHealth.releasingLeases(group.group());
    if (!releasing.isEmpty() && releasing.stream().noneMatch(GroupHealth::hasNotStopped)) {
      found.accept(pending(group, releasing, facts.nowMillis()));
    }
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
