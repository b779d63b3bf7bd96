package io.baton.coordinator.ui;

import io.baton.health.GroupHealth;
import io.baton.health.MemberWarning;
import io.baton.health.ReplicationProblem;
import io.baton.health.ZoneHealth;
import io.baton.proto.v1.CrossZoneWait;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Describes the problems of a group for the status page, most severe first. The page and {@code
 * baton status} must report a problem in the same cases: both use {@link GroupHealth}, and a CLI
 * test compares them. Performs no I/O.
 */
public final class GroupProblems {
  private final Group group;
  private final List<Member> members;
  private final List<Problem> problems = new ArrayList<>();

  private GroupProblems(Group group, List<Member> members) {
    this.group = group;
    this.members = members;
  }

  /** Returns the problems of a group with the given members, at the given wall-clock time. */
  public static List<Problem> of(Group group, List<Member> members, long atMillis) {
    GroupProblems finder = new GroupProblems(group, members);
    if (!group.getDeleting()) {
      finder.checkSlots(atMillis);
      for (ReplicationProblem each : ReplicationProblem.of(group)) {
        finder.problems.add(new Problem(each.isDown(), each.text(), each.command()));
      }
      finder.checkOperatorActions();
      finder.checkMembers();
      group.getWarningsList().forEach(text -> finder.warn(text, "group describe"));
    }
    return finder.problems.stream().sorted(Comparator.comparing(each -> !each.down())).toList();
  }

  private void checkSlots(long atMillis) {
    if (GroupHealth.isDown(group)) {
      problems.add(new Problem(true, "no active member: " + noActiveReason(), command("explain")));
      return;
    }
    int active = GroupHealth.activeLeases(group).size();
    int desired = GroupHealth.desiredSlots(group);
    if (active < desired) {
      warn("only " + active + " of " + desired + " slots have an active member", "status");
    }
    if (!group.getJobsOnly() && GroupHealth.standbys(group) == 0) {
      warn("no standby could take over", "explain");
    }
    warnIfAny(
        holders(GroupHealth.releasingLeases(group)), "finishing work for a handover", "leases");
    warnIfAny(
        holders(GroupHealth.slowToStart(group, atMillis)), "slow to become active", "history");
  }

  private static List<String> holders(List<Lease> leases) {
    return leases.stream().map(Lease::getMember).distinct().toList();
  }

  private String noActiveReason() {
    List<Lease> starting = GroupHealth.startingLeases(group);
    return starting.isEmpty() || group.getMembersPresent() == 0
        ? GroupHealth.downReason(group)
        : starting.get(0).getMember() + " is still starting";
  }

  private void checkOperatorActions() {
    for (CrossZoneWait wait : ZoneHealth.waits(group)) {
      problems.add(
          Problem.warning(ZoneHealth.describe(wait), ZoneHealth.command(group.getName(), wait)));
    }
    if (GroupHealth.waitsForOperator(group)) {
      warn("is waiting for an operator to fail it over", "failover");
    }
    if (group.getFlappingSinceRevision() != 0) {
      warn("has exhausted its flap budget", "ack");
    }
    if (group.getAgreement().getOpen()) {
      warn(
          group.getAgreement().getHolder() + " may still be active by agreement of its peers",
          "status");
    }
    if (group.hasPaused()) {
      warn("paused" + ClusterProblems.attribution(group.getPaused()), "resume");
    }
  }

  private void checkMembers() {
    warnIfAny(
        members.stream().filter(GroupHealth::isUnhealthy).map(Member::getId).toList(),
        "unhealthy",
        "members");
    for (MemberWarning warning : MemberWarning.values()) {
      warnIfAny(
          members.stream().filter(warning::appliesTo).map(Member::getId).toList(),
          warning.condition() + ": " + warning.remedy(),
          "members");
    }
    List<String> drained = group.getDrainedList();
    if (!drained.isEmpty()) {
      problems.add(
          Problem.warning(
              describeMembers(drained, "drained"), command("undrain") + " " + drained.get(0)));
    }
  }

  private void warnIfAny(List<String> ids, String condition, String subcommand) {
    if (!ids.isEmpty()) {
      warn(describeMembers(ids, condition), subcommand);
    }
  }

  private static String describeMembers(List<String> ids, String condition) {
    return ids.get(0)
        + (ids.size() == 1 ? " is " : " and " + (ids.size() - 1) + " more are ")
        + condition;
  }

  private void warn(String text, String subcommand) {
    problems.add(Problem.warning(text, command(subcommand)));
  }

  private String command(String subcommand) {
    return "baton " + subcommand + " " + group.getName();
  }
}
