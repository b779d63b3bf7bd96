package io.baton.health.problem;

import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Mode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports each drained member that stays active until an operator acts. */
final class BlockedDrainRule {
  private BlockedDrainRule() {}

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    for (Member member : group.members()) {
      // The problem member-drained already says that such a member is still the primary.
      boolean reported =
          group.group().hasReplication() && group.group().getDrainedList().contains(member.getId());
      if (member.getDrained() && member.getEpoch() != 0 && !reported) {
        check(group, member.getId()).ifPresent(found);
      }
    }
  }

  private static Optional<Problem> check(GroupFacts facts, String member) {
    Group group = facts.group();
    List<Lease> kept =
        group.getLeasesList().stream()
            .filter(lease -> lease.getMember().equals(member))
            .filter(lease -> !lease.hasRelease() && lease.getRevokedAtRevision() == 0)
            .toList();
    String text = facts.describe(member) + " is drained, but stays active: ";
    if (kept.stream().anyMatch(lease -> lease.getHandoverAbortedAtRevision() != 0)) {
      return Optional.of(
          facts.problem(
              ProblemCode.DRAIN_BLOCKED,
              member,
              text
                  + "the drain is undone, because its successor failed or its handover was aborted",
              new Remedy(
                  "fix the cause, and repeat the drain; to see the cause",
                  facts.command("history"))));
    }
    boolean lacksSuccessor =
        group.getSpec().getMode() != Mode.MODE_ALL_ACTIVE
            && group.getCandidates() <= facts.hinderedCandidates().size();
    return kept.isEmpty() || !lacksSuccessor
        ? Optional.empty()
        : Optional.of(
            facts.problem(
                ProblemCode.DRAIN_BLOCKED,
                member,
                text + "no member can take over",
                new Remedy(
                    "start or repair another member before you stop this one",
                    facts.command("explain"))));
  }
}
