package io.baton.health.problem;

import io.baton.files.internal.LeaseFormulas;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import io.baton.health.GroupHealth;
import io.baton.health.ReportedConditions;
import io.baton.health.RuleNames;
import io.baton.health.TakeoverText;
import io.baton.health.TimeText;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.FailingSlot;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Decides whether a group works: it is down if no slot has a holder that works, and has a warning
 * if only some have, or if no other member could take over.
 */
final class SlotRules {
  static final String AWAIT_START = "wait; if the start takes too long, check the member's log";

  private static final int MAX_LISTED_SLOTS = 8;

  /** The time for deploying the first member of a group. */
  private static final long FIRST_MEMBER_MILLIS = Duration.ofMinutes(10).toMillis();

  /** A holder that has been silent for this long has missed two renewals at least. */
  private static final long SILENT_MILLIS =
      2 * LeaseFormulas.MAX_CONFIGURED_KEEPALIVE_MILLIS + 5_000;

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
      found.accept(noActive(group, facts.nowMillis()));
      return;
    }
    stoppedWork(group.group()).ifPresent(lease -> found.accept(notWorking(group, lease)));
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
    List<Lease> active = GroupHealth.activeLeases(group.group());
    active.stream()
        .filter(lease -> lease.getRenewedMillisAgo() > SILENT_MILLIS)
        .findFirst()
        .ifPresent(lease -> found.accept(silent(group, lease)));
    long working = active.stream().filter(lease -> !GroupHealth.hasFault(lease)).count();
    int expected = GroupHealth.desiredSlots(group.group());
    if (working < expected) {
      found.accept(
          group.problem(
              ProblemCode.SLOTS_UNFILLED,
              "",
              "%s has %s member for only %d of %d slots%s"
                  .formatted(
                      group.name(),
                      working < active.size() ? "a working" : "an active",
                      working,
                      expected,
                      starting(group, facts.nowMillis())),
              fillSlot(group)));
    }
  }

  /**
   * Returns the lease that stands for the group if no holder works, or else one whose handover
   * waits for a stop, because that needs an operator.
   */
  static Optional<Lease> stoppedWork(Group group) {
    boolean noneWorks = GroupHealth.isNotWorking(group);
    return GroupHealth.activeLeases(group).stream()
        .filter(lease -> noneWorks || GroupHealth.hasNotStopped(lease))
        .findFirst();
  }

  /** Returns whether the condition is evidence of a holder's fault. */
  static boolean stopsWork(Condition condition) {
    return Fitness.of(condition) == Fitness.HUNG
        || condition.is(Source.STOP, Kind.HUNG)
        || (condition.source() == Source.WORK && condition.kind() != Kind.UNCHECKED);
  }

  private static Problem notWorking(GroupFacts group, Lease lease) {
    String id = lease.getMember();
    String text =
        "%s%s has no working member: %s %s%s"
            .formatted(
                GroupHealth.isNotWorking(group.group()) ? "" : "slot " + lease.getSlot() + " of ",
                group.name(),
                id,
                GroupHealth.describeFault(lease),
                evidence(group, id));
    Remedy remedy =
        switch (lease.getFault()) {
          case HOLDER_FAULT_HANGS ->
              Remedy.advice("restart " + id + "; its log shows where the work waits");
          case HOLDER_FAULT_NOT_STOPPED ->
              Remedy.advice(
                  "wait, or restart %s; a handover with --force starts the successor beside that work"
                      .formatted(id));
          default -> new Remedy("fix the cause of the failures", group.command("history"));
        };
    Problem problem = group.problem(ProblemCode.NOT_WORKING, "", text, remedy);
    return group.members().stream()
        .filter(member -> member.getId().equals(id))
        .findFirst()
        .map(holder -> group.withKeptRole(problem, holder))
        .orElse(problem);
  }

  /** Returns what a holder reports about its work, in parentheses, or an empty string. */
  private static String evidence(GroupFacts group, String holder) {
    String texts =
        group.members().stream()
            .filter(member -> member.getId().equals(holder))
            .flatMap(member -> ReportedConditions.of(member).stream())
            .filter(condition -> stopsWork(condition) && !condition.text().isEmpty())
            .map(Condition::text)
            .collect(Collectors.joining("; "));
    return texts.isEmpty() ? "" : " (" + texts + ")";
  }

  private static Problem silent(GroupFacts group, Lease lease) {
    return group.problem(
        ProblemCode.HOLDER_SILENT,
        lease.getMember(),
        "%s is active, but has not renewed its lease for %s"
            .formatted(
                group.describe(lease.getMember()), TimeText.span(lease.getRenewedMillisAgo())),
        Remedy.advice("check its process and its network; the role moves when the TTL has passed"));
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

  private static Problem noActive(GroupFacts group, long nowMillis) {
    String starting = starting(group, nowMillis);
    Optional<String> failed = starting.isEmpty() ? betweenTries(group) : Optional.empty();
    String why =
        failed
            .map(id -> "the work has failed on " + id + ", and its next try has not begun")
            .orElseGet(() -> GroupHealth.downReason(group.group()));
    String reason = starting.isEmpty() ? ": " + why : " yet" + starting;
    Remedy remedy =
        failed
            .map(id -> Remedy.advice("fix the cause; the log of " + id + " has the details"))
            .orElseGet(() -> fillSlot(group));
    long lostMillis =
        group.group().getVacanciesCount() == 0
            ? 0
            : group.group().getVacancies(0).getHandover().getFreedAtMillis();
    return group
        .problem(ProblemCode.NO_ACTIVE, "", group.name() + " has no active member" + reason, remedy)
        .since(lostMillis);
  }

  /** Returns the member whose try has just failed, if nothing else keeps the group down. */
  private static Optional<String> betweenTries(GroupFacts facts) {
    Group group = facts.group();
    boolean retries =
        !group.hasClaimWait()
            && group.getHeldBackList().stream()
                .allMatch(slot -> slot.getRule().equals(RuleNames.SLOT_BACKOFF))
            && (group.getLeasesCount() > 0
                || group.getHeldBackCount() > 0
                || (group.getCandidates() > 0 && !group.hasReplication()));
    return facts.members().stream()
        .filter(member -> retries && member.getFailures() > 0)
        .filter(member ->
            member.getEpoch() != 0 || ReportedConditions.has(member, Source.WORK, Kind.CRASHED))
        .map(Member::getId)
        .findFirst();
  }

  /** Names the members that are starting, with the duration and the state of the oldest start. */
  private static String starting(GroupFacts group, long nowMillis) {
    return GroupHealth.startingLeases(group.group()).stream()
        .min(Comparator.comparingLong(Lease::getGrantedAtMillis))
        .map(oldest ->
            "; starting: %s, for %s%s"
                .formatted(
                    GroupHealth.names(GroupHealth.startingMembers(group.group())),
                    TimeText.span(nowMillis - oldest.getGrantedAtMillis()),
                    evidence(group, oldest.getMember())))
        .orElse("");
  }

  private static Remedy fillSlot(GroupFacts facts) {
    Group group = facts.group();
    if (!GroupHealth.startingLeases(group).isEmpty()) {
      return Remedy.advice(AWAIT_START);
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
                + (Fitness.of(ReportedConditions.of(member)) == Fitness.HUNG
                    ? "hangs"
                    : TakeoverText.exclusion(member)))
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
