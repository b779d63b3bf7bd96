package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.replica.Lineage;
import io.baton.coordinator.state.replica.ReplicaDetails;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicatedData;
import java.util.ArrayList;
import java.util.List;

/** Computes what members would report next if each did at once what the state asks of it. */
public final class CooperativeMembers {
  private CooperativeMembers() {}

  /** Returns the next commands of all members, or none if nothing is asked of them. */
  public static List<Command> next(ClusterState state) {
    List<Command> commands = new ArrayList<>();
    for (Group group : state.groups().values()) {
      ReplicatedData data = group.replication();
      List<Command> reports = data == null ? List.of() : reports(group, data);
      commands.addAll(reports);
      if (reports.isEmpty()) {
        group
            .leases()
            .filter(lease -> lease.isLeaving() || !lease.works())
            .map(CooperativeMembers::stopOrStart)
            .forEach(commands::add);
      }
    }
    return commands;
  }

  private static Command stopOrStart(Lease lease) {
    return lease.isLeaving()
        ? new AgentCommand.Stopped(
            lease.session(), lease.group(), lease.slot(), lease.epoch(), null)
        : new AgentCommand.Started(
            lease.session(), lease.group(), lease.slot(), lease.epoch(), false);
  }

  private static List<Command> reports(Group group, ReplicatedData data) {
    List<Command> commands = new ArrayList<>();
    for (Member member : group.members().values()) {
      ReplicaReport last = data.replica(member.id()).reportOf(member);
      ReplicaReport next = last.hasData() ? report(group, data, member, last) : last;
      if (!next.equals(last)) {
        commands.add(
            new AgentCommand.ReportReplica(
                member.session(),
                member.group(),
                member.joinRevision(),
                next.withSequence(last.sequence() + 1),
                null,
                ""));
      }
    }
    return commands;
  }

  /** A standby that follows the latest primary catches up with it, and follows the next one. */
  private static ReplicaReport report(
      Group group, ReplicatedData data, Member member, ReplicaReport last) {
    Lease lease = group.lease(0);
    Lineage latest = data.lineages().latest();
    boolean holds = lease != null && lease.session() == member.session();
    boolean keepsUp =
        last.following()
            && last.details().replayProblem().isEmpty()
            && data.replica(member.id()).lineage() != 0
            && (last.sourceEpoch() == latest.epoch() || last.sourceEpoch() == latest.parent());
    long offset =
        keepsUp && !holds ? Math.max(last.offset(), latest.highestOffset()) : last.offset();
    long sourceEpoch =
        keepsUp || (holds && lease != null && data.hasBegun(lease))
            ? latest.epoch()
            : last.sourceEpoch();
    boolean stops = holds && lease != null && lease.isLeaving();
    ReplicaDetails details = last.reportedDetails();
    if (details != null && details.detaches() && holds && lease != null && !data.hasBegun(lease)) {
      details = details.detachedFor(lease.epoch());
    }
    return new ReplicaReport(
        last.sequence(),
        last.dataId(),
        offset,
        sourceEpoch,
        Math.max(last.positionRequest(), data.succession().positionRequest()),
        stops && lease != null ? lease.epoch() : last.finalEpoch(),
        stops ? offset : last.finalOffset(),
        last.standbyOffsets(),
        last.following(),
        details);
  }
}
