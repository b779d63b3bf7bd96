package io.baton.cli.text;

import io.baton.health.GroupHealth;
import io.baton.health.SurvivalText;
import io.baton.health.problem.Quorum;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import java.util.Comparator;
import java.util.List;

/** Formats the output of {@code baton status}. */
public final class ClusterStatusText {
  /**
   * The maximum number of leases to show in detail on a group's line. {@code baton leases} lists
   * all of them.
   */
  private static final int MAX_LEASES = 3;

  private final GetStatusResponse status;
  private final StatusDiagnosis diagnosis;
  private final int possibleLevel;
  private final Display display;

  private ClusterStatusText(StatusDiagnosis diagnosis, int possibleLevel, Display display) {
    this.status = diagnosis.status();
    this.diagnosis = diagnosis;
    this.possibleLevel = possibleLevel;
    this.display = display;
  }

  /**
   * Returns the status text, with a trailing line break.
   *
   * @param possibleLevel the feature level that the cluster can be raised to, or 0 if there is none
   */
  public static String render(StatusDiagnosis diagnosis, int possibleLevel, Display display) {
    return new ClusterStatusText(diagnosis, possibleLevel, display).screen();
  }

  private String screen() {
    StringBuilder text = new StringBuilder(clusterLine(diagnosis)).append("\n\n");
    text.append(coordinators()).append('\n');
    if (status.getLimitedToGroupsCount() > 0) {
      text.append("\nThis account is limited to the groups ")
          .append(String.join(", ", status.getLimitedToGroupsList()))
          .append(".\n");
    }
    RecentTrouble trouble = new RecentTrouble(status);
    for (Group group : status.getGroupsList()) {
      text.append('\n').append(groupLine(group)).append('\n').append(trouble.of(group));
      String withheld = WithheldText.text(group);
      if (!withheld.isEmpty()) {
        text.append("Only observed: ").append(withheld).append('\n');
      }
      if (group.hasReplication()) {
        text.append("Replication: ")
            .append(ReplicationText.summary(group.getReplication()))
            .append('\n');
      }
      if (group.hasSurvival() && !diagnosis.facts().isLeaderless()) {
        text.append("Coordinator outage: ")
            .append(EnumNames.printable(SurvivalText.summary(group.getSurvival())))
            .append('\n');
      }
      List<Member> members = membersOf(group);
      if (!members.isEmpty()) {
        text.append(members(members)).append('\n');
      }
      List<UnfilledSlots> unfilled = UnfilledSlots.of(status, group);
      if (!unfilled.isEmpty()
          && group.getMembersPresent() > 0
          && !diagnosis.facts().isLeaderless()) {
        text.append("Slots without an active member:\n")
            .append(UnfilledSlots.tableOfGroup(unfilled, display))
            .append('\n');
      }
    }
    text.append('\n').append(trouble.omitted()).append(problems(diagnosis));
    if (possibleLevel > 0) {
      text.append(FeatureLevelText.raiseHint(possibleLevel)).append('\n');
    }
    return text.toString();
  }

  static String clusterLine(StatusDiagnosis diagnosis) {
    GetStatusResponse status = diagnosis.status();
    Quorum quorum = Quorum.of(diagnosis.facts());
    String leader = status.getLeaderId().isEmpty() ? "none" : status.getLeaderId();
    return "CLUSTER "
        + EnumNames.printable(status.getClusterName())
        + "   quorum "
        + quorum.up()
        + "/"
        + quorum.voters()
        + "   leader "
        + leader
        + " (term "
        + status.getTerm()
        + ")   revision "
        + status.getRevision()
        + (status.getAllAgentsExtend()
            ? ""
            : "   safe TTL " + TimeFormats.setting(status.getSafeTtlMillis()))
        + "   as of "
        + TimeFormats.instant(status.getAtMillis())
        + (status.getLocal() ? "   (local to " + status.getAnsweredBy() + ", may be stale)" : "");
  }

  private String coordinators() {
    return new Table<Coordinator>()
        .text("ID", Coordinator::getId)
        .text("ADDRESS", Coordinator::getApiAddress)
        .text("RAFT", Coordinator::getRaftRole)
        .text("VOTER", c -> c.getVoter() ? "yes" : "no")
        .optional()
        .number("MATCHED", Coordinator::getMatchIndex)
        .optional()
        .number("LAST CONTACT", ListTables::lastContact)
        .text("ANSWERS", c -> diagnosis.responds(c) ? "yes" : "NO")
        .render(status.getCoordinatorsList(), display);
  }

  private String groupLine(Group group) {
    StringBuilder line = new StringBuilder("GROUP " + group.getName());
    HealthStatus health = diagnosis.health(group);
    line.append("   ").append(display.paint(health.name()));
    if (health == HealthStatus.UNKNOWN) {
      long knownAt = status.getKnownAtMillis();
      return line.append(knownAt == 0 ? "" : " since " + TimeFormats.instant(knownAt))
          .append(wasActive(group))
          .toString();
    }
    if (group.getLeasesCount() == 0) {
      return line.append(group.getJobsOnly() ? "   only jobs or locks" : "   no active member")
          .toString();
    }
    ActiveSummary actives = ActiveSummary.of(group);
    if (actives.expectedHolders() > 1) {
      line.append("   ").append(actives.count());
      line.append(GroupHealth.isNotWorking(group) ? " held, none working" : " active");
    }
    if (group.getLeasesCount() > MAX_LEASES) {
      return line.append("   ").append(actives.names()).toString().stripTrailing();
    }
    for (Lease lease : group.getLeasesList()) {
      line.append(
              lease.getStarted() && !GroupHealth.hasFault(lease) ? "   active " : "   granted to ")
          .append(lease.getMember())
          .append(GroupHealth.hasFault(lease) ? " (not working)" : "");
      line.append("   epoch ").append(lease.getEpoch());
      line.append("   since ").append(TimeFormats.instant(lease.getGrantedAtMillis()));
      if (!LeaseText.state(lease).equals("ACTIVE")) {
        line.append("   ").append(LeaseText.state(lease));
      }
    }
    return line.toString();
  }

  private static String wasActive(Group group) {
    List<Lease> started = GroupHealth.activeLeases(group);
    return started.isEmpty()
        ? "   had no active member"
        : "   last active " + ListTables.actives(started);
  }

  private List<Member> membersOf(Group group) {
    return status.getMembersList().stream()
        .filter(member -> member.getGroup().equals(group.getName()) && !ListTables.isGone(member))
        .sorted(Comparator.comparing((Member m) -> m.getEpoch() == 0).thenComparing(Member::getId))
        .toList();
  }

  private String members(List<Member> members) {
    return ListTables.addMemberColumns(
            new Table<>(), diagnosis.facts().isLeaderless() ? "LAST ROLE" : "ROLE")
        .render(members, display);
  }

  static String problems(StatusDiagnosis diagnosis) {
    return ProblemText.of(diagnosis.problems().all(), diagnosis.facts().nowMillis());
  }
}
