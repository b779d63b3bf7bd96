package io.baton.health.problem;

import io.baton.health.GroupHealth;
import io.baton.health.TakeoverText;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.FailingSlot;
import io.baton.proto.v1.Group;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks that every slot has an active member, and that another member could take over. */
final class SlotRules {
  private static final int MAX_LISTED_SLOTS = 8;

  /** The time for deploying the first member of a group. */
  private static final long FIRST_MEMBER_MILLIS = Duration.ofMinutes(10).toMillis();

  private SlotRules() {}

  /** Makes a note of an unused group that the leader has not seen for long, or not at all. */
  static Problem excuseNewGroup(Problem dated, ProblemFacts facts) {
    boolean isNew =
        dated.sinceMillis() == 0 || facts.nowMillis() - dated.sinceMillis() < FIRST_MEMBER_MILLIS;
    return dated.code() == ProblemCode.GROUP_UNUSED && isNew
        ? dated.withSeverity(Severity.NOTE)
        : dated;
  }

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    if (group.group().getUnused() && !group.group().getJobsOnly()) {
      found.accept(
          group.problem(
              ProblemCode.GROUP_UNUSED,
              "",
              group.name() + " has not had a member yet",
              Remedy.advice(
                  "start a member of "
                      + group.name()
                      + ", use it for a job or a lock, or delete it")));
      return;
    }
    if (group.group().getFailingSlotsCount() > 0) {
      found.accept(failingSlots(group));
    }
    if (GroupHealth.isDown(group.group())) {
      found.accept(noActive(group));
      return;
    }
    if (GroupHealth.isNotWorking(group.group())) {
      return;
    }
    if (!group.group().getJobsOnly() && lacksStandby(group)) {
      found.accept(
          group.problem(
              ProblemCode.NO_STANDBY,
              "",
              group.name() + " has no standby that could take over" + exclusions(group),
              addCandidate(group)));
    }
    int active = GroupHealth.activeLeases(group.group()).size();
    int expected = GroupHealth.desiredSlots(group.group());
    if (active < expected) {
      List<String> starting = GroupHealth.startingMembers(group.group());
      found.accept(
          group.problem(
              ProblemCode.SLOTS_UNFILLED,
              "",
              "%s has an active member for only %d of %d slots%s"
                  .formatted(group.name(), active, expected, starting(starting)),
              fillSlot(group)));
    }
  }

  private static Problem failingSlots(GroupFacts group) {
    List<FailingSlot> all = group.group().getFailingSlotsList();
    FailingSlot first = all.get(0);
    List<String> others = all.stream().skip(1).map(each -> "" + each.getSlot()).toList();
    return group.problem(
        ProblemCode.SLOT_FAILING,
        "",
        "slot %d of %s has failed %d times, on %s%s%s"
            .formatted(
                first.getSlot(),
                group.name(),
                first.getFailures(),
                GroupHealth.names(first.getMembersList()),
                first.getDetail().isEmpty() ? "" : " (" + first.getDetail() + ")",
                others.isEmpty() ? "" : "; " + others.size() + " more: " + listed(others)),
        Remedy.advice("fix the cause in the service or the slot's data; Baton keeps retrying"));
  }

  private static String listed(List<String> slots) {
    return slots.size() <= MAX_LISTED_SLOTS
        ? String.join(", ", slots)
        : String.join(", ", slots.subList(0, MAX_LISTED_SLOTS)) + ", ...";
  }

  private static Problem noActive(GroupFacts group) {
    List<String> starting = GroupHealth.startingMembers(group.group());
    String reason =
        starting.isEmpty()
            ? ": " + GroupHealth.downReason(group.group())
            : " yet" + starting(starting);
    long lostMillis =
        group.group().getVacanciesCount() == 0
            ? 0
            : group.group().getVacancies(0).getHandover().getFreedAtMillis();
    return group
        .problem(
            ProblemCode.NO_ACTIVE,
            "",
            group.name() + " has no active member" + reason,
            fillSlot(group))
        .since(lostMillis);
  }

  private static String starting(List<String> members) {
    return members.isEmpty() ? "" : "; starting: " + GroupHealth.names(members);
  }

  private static Remedy fillSlot(GroupFacts facts) {
    Group group = facts.group();
    if (!GroupHealth.startingLeases(group).isEmpty()) {
      return Remedy.advice("wait; if the start takes too long, check the member's log");
    }
    Optional<Remedy> forClaim =
        ClaimRemedies.of(group).or(() -> ClaimRemedies.awaitingPeers(group));
    if (forClaim.isPresent()) {
      return forClaim.get();
    }
    if (group.getMembersPresent() > 0 && GroupHealth.waitsForOperator(group)) {
      return OperatorRules.failOver(facts);
    }
    if (group.getMembersPresent() > 0 && group.getFlappingSinceRevision() != 0) {
      return Remedy.command(facts.command("ack"));
    }
    if (wasLeft(group)) {
      return Remedy.advice(
          "start a member of " + facts.name() + ", or delete the group if it is no longer needed");
    }
    Optional<Remedy> forData =
        group.getMembersPresent() > 0 ? ReplicaRemedies.of(facts) : Optional.empty();
    if (forData.isPresent()) {
      return forData.get();
    }
    return group.getMembersPresent() > 0 && (group.getHeldBackCount() > 0 || group.hasReplication())
        ? new Remedy("resolve what the group is waiting for", facts.command("explain"))
        : addCandidate(facts);
  }

  /** Such a group is still down, because members that shut down leave it in the same way. */
  private static boolean wasLeft(Group group) {
    return group.getMembersPresent() == 0
        && group.getVacanciesCount() > 0
        && group.getVacancies(0).getHandover().getCause() == Cause.CAUSE_LEFT;
  }

  private static Remedy addCandidate(GroupFacts group) {
    if (group.members().stream().anyMatch(member -> member.getEpoch() == 0)) {
      return new Remedy(
          "start another member, or repair one that is excluded", group.command("explain"));
    }
    return Remedy.advice(
        "start " + (group.members().isEmpty() ? "a" : "another") + " member of " + group.name());
  }

  /** Names the first rule or obstacle that keeps a member from being a standby. */
  private static String exclusions(GroupFacts group) {
    return group.members().stream()
        .filter(member -> member.getEpoch() == 0 && !member.getExcludedBy().isEmpty())
        .findFirst()
        .map(member ->
            member.getId()
                + " "
                + (WorkRules.hangs(member) ? "hangs" : TakeoverText.exclusion(member)))
        .or(() ->
            group.hinderedCandidates().stream()
                .findFirst()
                .map(member -> member.getId() + " " + TakeoverText.obstacle(member)))
        .map(reason -> " (" + reason + ")")
        .orElse("");
  }

  private static boolean lacksStandby(GroupFacts facts) {
    return GroupHealth.standbys(facts.group()) <= facts.hinderedCandidates().size();
  }
}
