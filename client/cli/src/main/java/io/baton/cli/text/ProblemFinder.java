package io.baton.cli.text;

import static io.baton.cli.text.GroupProblem.withRemedy;

import io.baton.health.CoordinatorFault;
import io.baton.health.GroupHealth;
import io.baton.health.MemberWarning;
import io.baton.health.ReplicationProblem;
import io.baton.health.ZoneHealth;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.CrossZoneWait;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the problems in a cluster's status that need an operator's attention, and suggests a
 * command for each.
 */
final class ProblemFinder {
  private ProblemFinder() {}

  static List<String> of(GetStatusResponse status, Set<String> responding) {
    List<String> problems = new ArrayList<>();
    QuorumStatus quorum = QuorumStatus.of(status, responding);
    for (Coordinator coordinator : status.getCoordinatorsList()) {
      problems.addAll(ofCoordinator(coordinator, responding));
    }
    if (!quorum.hasQuorum()) {
      problems.add("no quorum: no decisions are made until more coordinators are running");
    } else if (quorum.up() == quorum.majority() && quorum.voters() > 2) {
      problems.add("one more coordinator failure would lose the quorum");
    }
    if (HealthStatus.isUnknown(status)) {
      problems.add(leaderless(status).line());
      return problems;
    }
    if (status.getGroupsOfOldCopy() > 0) {
      problems.add(
          "the coordinators' data was rolled back to an older copy, so no leases are granted in "
              + status.getGroupsOfOldCopy()
              + " of the groups. Try: baton recover --help");
    }
    if (status.getReadOnly()) {
      problems.add("read-only: a disk is nearly full. Try: free space on the coordinators' disks");
    }
    if (status.hasPaused()) {
      problems.add(
          "the cluster is paused"
              + TopText.actorSuffix(status.getPaused())
              + ". Try: baton resume --cluster");
    }
    for (String host : status.getDrainedHostsList()) {
      problems.add("host " + host + " is drained. Try: baton undrain --host " + host);
    }
    for (String zone : status.getDrainedZonesList()) {
      problems.add(
          "zone " + zone + " is drained. Try: baton undrain --zone " + ZoneHealth.argument(zone));
    }
    leasesWaitingForDrain(status)
        .forEach(
            (group, leases) ->
                problems.add(
                    leases.get(0).getMember()
                        + " of "
                        + leases.get(0).getGroup()
                        + (leases.size() == 1 ? "" : " (and " + (leases.size() - 1) + " more)")
                        + " is waiting: its "
                        + drainScope(status, leases.get(0))
                        + " is drained one group at a time, and "
                        + group
                        + " is in progress"));
    status.getGroupsList().forEach(group -> problems.addAll(ofGroup(status, group)));
    return problems;
  }

  /**
   * Returns the leases that a host or zone drain has yet to move, keyed by the group that they are
   * waiting for.
   */
  private static SortedMap<String, List<Lease>> leasesWaitingForDrain(GetStatusResponse status) {
    return status.getGroupsList().stream()
        .flatMap(group -> group.getLeasesList().stream())
        .filter(lease -> !lease.getDrainWaitsFor().isEmpty())
        .collect(Collectors.groupingBy(Lease::getDrainWaitsFor, TreeMap::new, Collectors.toList()));
  }

  private static String drainScope(GetStatusResponse status, Lease lease) {
    return RemainingDrains.drainedZone(
                status,
                m -> m.getGroup().equals(lease.getGroup()) && m.getId().equals(lease.getMember()))
            .isPresent()
        ? "zone"
        : "host";
  }

  private static List<String> ofCoordinator(Coordinator coordinator, Set<String> responding) {
    List<String> problems = new ArrayList<>();
    String id = coordinator.getId();
    boolean responds = responding.contains(coordinator.getApiAddress());
    if (!responds && !coordinator.getDiverged()) {
      problems.add(unresponsive(coordinator, responding));
    }
    CoordinatorFault.of(coordinator)
        .filter(fault -> responds || fault != CoordinatorFault.UNREACHABLE)
        .ifPresent(fault -> problems.add(fault.describe(id) + ". Try: " + fault.remedy(id)));
    return problems;
  }

  private static String unresponsive(Coordinator coordinator, Set<String> responding) {
    String prefix = coordinator.getId() + " does not respond at " + coordinator.getApiAddress();
    return QuorumStatus.isUp(coordinator, responding)
        ? prefix
            + ", but the leader has contact with it. Try: check the network path from this machine"
        : prefix
            + ". Try: restart it; if its disk is lost, start it with an empty data directory,"
            + " then: baton coordinator rejoin "
            + coordinator.getId();
  }

  private static GroupProblem leaderless(GetStatusResponse status) {
    return withRemedy(
        status.getAnsweredBy()
            + " has no leader: the active members are unknown"
            + HealthStatus.since(status),
        "baton status, or another coordinator with -e");
  }

  static List<String> ofGroup(GetStatusResponse status, Group group) {
    return find(status, group).stream().map(GroupProblem::line).toList();
  }

  static List<GroupProblem> find(GetStatusResponse status, Group group) {
    if (HealthStatus.isUnknown(status)) {
      return List.of(leaderless(status));
    }
    List<GroupProblem> problems = new ArrayList<>();
    String name = group.getName();
    if (group.getDeleting()) {
      return problems;
    }
    ActiveSummary actives = ActiveSummary.of(status, group);
    List<String> starting = LeaseText.starting(group);
    boolean down = GroupHealth.isDown(group);
    if (down && !starting.isEmpty()) {
      problems.add(
          withRemedy(
              name + " has no active member yet; starting: " + ActiveSummary.names(starting),
              "baton leases " + name));
    } else if (down) {
      String hint =
          group.getHeldBackCount() > 0 || group.hasReplication() ? "explain " : "members ";
      problems.add(
          withRemedy(
              name + " has no active member: " + GroupHealth.downReason(group),
              "baton " + hint + name));
    } else if (!group.getJobsOnly() && lacksStandby(status, group)) {
      problems.add(
          withRemedy(name + " has no standby that could take over", "baton members " + name));
    }
    if (!down && actives.held() < actives.expectedHolders()) {
      problems.add(unfilledSlots(group, actives, starting));
    }
    LeaseText.releaseProblem(group, status.getAtMillis()).ifPresent(problems::add);
    for (ReplicationProblem problem : ReplicationProblem.of(group)) {
      String remedy = problem.command().isEmpty() ? "check its log" : problem.command();
      problems.add(
          problem.isDown() ? 0 : problems.size(), withRemedy(name + ": " + problem.text(), remedy));
    }
    problems.addAll(operatorProblems(group));
    for (Lease lease : GroupHealth.slowToStart(group, status.getAtMillis())) {
      problems.add(
          withRemedy(
              lease.getMember() + " has not finished its promotion in " + name, "check its log"));
    }
    for (Member member : status.getMembersList()) {
      if (member.getGroup().equals(name) && GroupHealth.isUnhealthy(member)) {
        problems.add(
            withRemedy(
                member.getId() + " of " + name + " reports that it is unhealthy", "check its log"));
      }
      for (MemberWarning warning : MemberWarning.values()) {
        if (member.getGroup().equals(name) && warning.appliesTo(member)) {
          problems.add(
              withRemedy(
                  member.getId() + " of " + name + " is " + warning.condition(), warning.remedy()));
        }
      }
    }
    // Coordinators of every release put the warning about the TTL first.
    for (int i = 0; i < group.getWarningsCount(); i++) {
      problems.add(
          new GroupProblem(
              name + ": " + group.getWarnings(i), i == 0 ? ttlAdvice(status, group) : ""));
    }
    return problems;
  }

  private static GroupProblem unfilledSlots(
      Group group, ActiveSummary actives, List<String> starting) {
    String text = group.getName() + " has an active member for only " + actives.count() + " slots";
    if (!starting.isEmpty()) {
      return new GroupProblem(text + "; starting: " + ActiveSummary.names(starting), "");
    }
    return group.getSpec().getMode() == Mode.MODE_ALL_ACTIVE
        ? withRemedy(text, "baton members " + group.getName())
        : new GroupProblem(text, ": see its slots above");
  }

  /** Returns the problems that an operator caused or has to resolve. */
  private static List<GroupProblem> operatorProblems(Group group) {
    List<GroupProblem> problems = new ArrayList<>();
    String name = group.getName();
    if (group.hasPaused()) {
      problems.add(
          withRemedy(
              name + " is paused" + TopText.actorSuffix(group.getPaused()),
              "baton resume " + name));
    }
    if (group.getFlappingSinceRevision() != 0) {
      problems.add(
          withRemedy(
              name + " has exhausted its flap budget and is waiting for an operator",
              "baton ack " + name));
    }
    if (group.getAgreement().getOpen()) {
      String holder = group.getAgreement().getHolder();
      problems.add(
          withRemedy(
              holder
                  + " of "
                  + name
                  + " may still be active by peer agreement, so only "
                  + String.join(", ", group.getAgreement().getPeersList())
                  + " can take over",
              "bring it back; or, if it is dead: baton failover " + name + " --holder-is-dead"));
    }
    if (GroupHealth.waitsForOperator(group)) {
      problems.add(
          withRemedy(name + " is waiting for a manual failover", "baton failover " + name));
    }
    for (CrossZoneWait wait : ZoneHealth.waits(group)) {
      problems.add(
          withRemedy(name + " " + ZoneHealth.describe(wait), ZoneHealth.command(name, wait)));
    }
    for (String member : group.getDrainedList()) {
      problems.add(drained(group, member));
    }
    return problems;
  }

  private static GroupProblem drained(Group group, String member) {
    boolean stillPrimary =
        group.hasReplication()
            && group.getLeasesList().stream().anyMatch(lease -> lease.getMember().equals(member));
    String text = member + " of " + group.getName() + " is drained";
    String arguments = group.getName() + " " + member;
    return stillPrimary
        ? withRemedy(text + ", but is still the primary", "baton drain " + arguments)
        : withRemedy(text, "baton undrain " + arguments);
  }

  /** Returns whether no member could take over. */
  private static boolean lacksStandby(GetStatusResponse status, Group group) {
    return group.hasCandidates()
        ? GroupHealth.standbys(group) == 0
        : lacksReadyMembers(status, group);
  }

  /**
   * Approximates {@link #lacksStandby} for a coordinator that does not report the number of
   * candidates.
   */
  private static boolean lacksReadyMembers(GetStatusResponse status, Group group) {
    return switch (group.getSpec().getMode()) {
      case MODE_SHARDED, MODE_ALL_ACTIVE -> group.getMembersReady() <= 1;
      default -> group.getMembersReady() <= readyActives(status, group);
    };
  }

  private static long readyActives(GetStatusResponse status, Group group) {
    return status.getMembersList().stream()
        .filter(m -> m.getGroup().equals(group.getName()) && m.getEpoch() != 0)
        .filter(m -> !ListTables.isGone(m) && m.getReadiness() == Readiness.READINESS_READY)
        .count();
  }

  private static String ttlAdvice(GetStatusResponse status, Group group) {
    return group.getSpec().getTtlMillis() < status.getSafeTtlMillis()
        ? ". Try: baton group set "
            + group.getName()
            + " --ttl "
            + TimeFormats.setting(status.getSafeTtlMillis())
        : "";
  }
}
