package io.baton.coordinator.ui;

import io.baton.proto.v1.Group;
import io.baton.proto.v1.HeldBack;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the problems of a group, most severe first. The resulting health must match what {@code
 * baton status} reports, and a CLI test compares the two. Performs no I/O.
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
      finder.checkOperatorActions();
      finder.checkMembers();
      group.getWarningsList().forEach(text -> finder.warn(text, "group describe"));
    }
    return List.copyOf(finder.problems);
  }

  /** Returns the number of slots that should be held. */
  static int desiredSlots(Group group) {
    return switch (group.getSpec().getMode()) {
      case MODE_N_ACTIVE, MODE_SHARDED -> Math.max(1, group.getSpec().getSlots());
      case MODE_ALL_ACTIVE -> group.getLeasesCount() + group.getCandidates();
      default -> 1;
    };
  }

  /** Returns the number of slots whose holder has started. */
  static int startedSlots(Group group) {
    return (int) group.getLeasesList().stream().filter(Lease::getStarted).count();
  }

  private void checkSlots(long atMillis) {
    int held = startedSlots(group);
    if (held == 0) {
      problems.add(new Problem(true, "no active member: " + noActiveReason(), command("explain")));
      return;
    }
    if (held < desiredSlots(group)) {
      warn(
          "only " + held + " of " + desiredSlots(group) + " slots have an active member", "status");
    }
    if (standbys() < 1) {
      warn("no standby could take over", "explain");
    }
    warnIfAny(
        group.getLeasesList().stream()
            .filter(lease -> lease.hasRelease() && lease.getRevokedAtRevision() == 0)
            .map(Lease::getMember)
            .distinct()
            .toList(),
        "finishing work for a handover",
        "leases");
    long slowStartCutoffMillis = atMillis - group.getSpec().getPromoteMillis() / 2;
    warnIfAny(
        group.getLeasesList().stream()
            .filter(lease -> !lease.getStarted() && lease.getRevokedAtRevision() == 0)
            .filter(lease -> lease.getGrantedAtMillis() < slowStartCutoffMillis)
            .map(Lease::getMember)
            .distinct()
            .toList(),
        "slow to become active",
        "history");
  }

  /**
   * Returns the number of standbys. In all-active and sharded groups, every other member counts as
   * a standby for the one that fails.
   */
  private int standbys() {
    return switch (group.getSpec().getMode()) {
      case MODE_SHARDED -> group.getCandidates() - 1;
      case MODE_ALL_ACTIVE -> desiredSlots(group) - 1;
      default -> group.getCandidates();
    };
  }

  private String noActiveReason() {
    if (group.getMembersPresent() == 0) {
      return "no member is present";
    }
    if (group.getLeasesCount() > 0) {
      Lease lease = group.getLeases(0);
      return lease.getRevokedAtRevision() == 0
          ? lease.getMember() + " is still starting"
          : "a handover is in progress";
    }
    if (group.getHeldBackCount() > 0) {
      return "held back by " + group.getHeldBack(0).getRule();
    }
    return group.getCandidates() == 0 ? "no member is a candidate" : "a handover is in progress";
  }

  private void checkOperatorActions() {
    if (group.getHeldBackList().stream()
        .map(HeldBack::getRule)
        .anyMatch(List.of("MANUAL", "OBSERVE")::contains)) {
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
        members.stream()
            .filter(member -> member.getPresence() == Presence.PRESENCE_PRESENT)
            .filter(member -> member.getReadiness() == Readiness.READINESS_UNHEALTHY)
            .map(Member::getId)
            .toList(),
        "unhealthy",
        "members");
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
