package io.baton.coordinator.service.session;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.policy.PromiseRules;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicatedData;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts an agent's report to commands. A report always contains the membership's full state, so
 * that a lost message is made up for by the next one (protocol rule 14). Entries that the state
 * already reflects, or that refer to a lease that the session no longer holds, therefore produce no
 * command. The readiness and the obstacle always do, and are left to {@link ProposedStandings}.
 *
 * <p>Agents repeat their support for release requests in every report, because a stored membership
 * may have begun at a feature level that did not record it.
 */
final class ReportedCommands {
  private final @Nullable Group group;
  private final @Nullable PeerAgreement agreement;
  private final @Nullable Member member;
  private final long session;
  private final ClusterState state;

  private ReportedCommands(ClusterState state, long session, String group) {
    this.state = state;
    this.group = state.group(group);
    this.agreement = state.agreement(group);
    this.member = member(state, session, group);
    this.session = session;
  }

  static @Nullable Member member(ClusterState state, long sessionId, String groupName) {
    Session session = state.session(sessionId);
    Group group = state.group(groupName);
    String id = session == null ? null : session.memberships().get(groupName);
    return group == null || id == null ? null : group.member(id);
  }

  /**
   * Returns the commands for a report. Their order matters. Lapses come before the readiness, so
   * that a lease ends with the cause that the agent reported. The readiness comes before the stops,
   * so that a member that cannot continue is not a candidate for the slots that it frees.
   */
  static List<Command> of(ClusterState state, long session, FromAgent.Report report) {
    return new ReportedCommands(state, session, report.group()).of(report);
  }

  /** Returns the command for the times of a report that arrives now, or null if it has none. */
  static AgentCommand.@Nullable ReportWorkTimes workTimes(
      ClusterState state, long session, FromAgent.Report report, long nowMillis) {
    Member member = member(state, session, report.group());
    FromAgent.WorkAges ages = report.work();
    return member == null || ages == null
        ? null
        : new AgentCommand.ReportWorkTimes(report.group(), member.id(), ages.before(nowMillis));
  }

  private List<Command> of(FromAgent.Report report) {
    List<Command> commands = replicationCommands(report);
    String name = report.group();
    if (report.returns() && isNewReturn(name)) {
      commands.add(new AgentCommand.Returns(session, name, report.joinRevision()));
    }
    FromAgent.Releases releases = report.releases();
    if (releases.handlesRequests() && member != null && !member.handlesReleaseRequests()) {
      commands.add(new AgentCommand.EnableReleaseRequests(session, name, report.joinRevision()));
    }
    if (member != null) {
      commands.add(
          new AgentCommand.SetObstacle(session, name, report.joinRevision(), report.obstacle()));
    }
    for (FromAgent.SlotEpoch started : report.started()) {
      Lease lease = heldLease(started.slot(), started.epoch());
      boolean unconfirmed = report.unconfirmed().contains(started);
      if (lease != null && lease.acceptsStart(unconfirmed) && lease.release() == null) {
        commands.add(
            new AgentCommand.Started(session, name, started.slot(), started.epoch(), unconfirmed));
      }
    }
    if (agreement != null && isAcknowledgedBy(report)) {
      commands.add(
          new AgentCommand.AcknowledgePeers(
              session, name, agreement.epoch(), report.peersRevision()));
    }
    for (FromAgent.Lapse release : releases.releasing()) {
      Lease lease = heldLease(release.slot(), release.epoch());
      if (lease != null && lease.acceptsRelease(release.cause())) {
        commands.add(
            new AgentCommand.Releasing(
                session, name, release.slot(), release.epoch(), release.cause(), release.detail()));
      }
    }
    for (FromAgent.Lapse lapse : report.lapsed()) {
      Lease lease = heldLease(lapse.slot(), lapse.epoch());
      if (lease != null && !lease.isRevoked()) {
        commands.add(
            new AgentCommand.Lapsed(
                session, name, lapse.slot(), lapse.epoch(), lapse.cause(), lapse.detail()));
      }
    }
    commands.add(
        new AgentCommand.SetReadiness(
            session,
            name,
            report.joinRevision(),
            report.readiness(),
            report.readinessDetail(),
            state.cluster().storesEvidence() ? report.evidence() : null));
    for (FromAgent.SlotEpoch stopped : report.stopped()) {
      if (heldLease(stopped.slot(), stopped.epoch()) != null) {
        commands.add(
            new AgentCommand.Stopped(
                session, name, stopped.slot(), stopped.epoch(), stop(releases, stopped)));
      }
    }
    if (agreement != null && hasStopped(report.stoppedEpoch())) {
      commands.add(new AgentCommand.Stopped(session, name, 0, agreement.epoch(), null));
    }
    if (report.promisesEndedBelow() != 0
        && member != null
        && agreement != null
        && agreement.expiry() != null) {
      commands.add(new AgentCommand.ReportPromises(name, member.id(), member.incarnation(), false));
    }
    if (member != null && PromiseRules.confirms(state, member, report.promisesEndedBelow())) {
      commands.add(new AgentCommand.EndPromises(session, name, report.joinRevision()));
    }
    return commands;
  }

  /**
   * Returns the commands about the member's data. They come first, so that a stop finds its final
   * offset.
   */
  private List<Command> replicationCommands(FromAgent.Report report) {
    List<Command> commands = new ArrayList<>();
    ReplicatedData data = group == null ? null : group.replication();
    if (data == null) {
      return commands;
    }
    ReplicaReport replica = report.replica();
    if (replica != null && member != null && data.isNew(member, replica)) {
      commands.add(
          new AgentCommand.ReportReplica(
              session,
              report.group(),
              report.joinRevision(),
              replica,
              report.readiness(),
              report.readinessDetail()));
    }
    InSyncSet proposal = report.inSync();
    if (proposal != null
        && proposal.isNewerThan(data.inSync())
        && heldLease(0, proposal.epoch()) != null) {
      commands.add(new AgentCommand.ProposeInSync(session, report.group(), proposal));
    }
    return commands;
  }

  /** An agent without graceful releases reports no forced stop, so no stop is known to be clean. */
  private @Nullable StopRecord stop(FromAgent.Releases releases, FromAgent.SlotEpoch stopped) {
    String reason = releases.forced().get(stopped);
    if (reason != null) {
      return StopRecord.forcedBecause(reason);
    }
    return releases.handlesRequests() || (member != null && member.handlesReleaseRequests())
        ? StopRecord.CLEAN
        : null;
  }

  /**
   * Returns whether the announcement that a member will return affects this group and has not been
   * recorded yet.
   */
  private boolean isNewReturn(String name) {
    return group != null
        && group.info().spec().mode().isSharded()
        && state.pendingDelay(PendingDelay.keyOf(name, PendingDelay.Kind.RETURN, session)) == null;
  }

  /**
   * Returns whether the report confirms the stop of a member that may have kept working under
   * hold-if-peers-agree after its lease ended.
   */
  private boolean hasStopped(long stoppedEpoch) {
    return agreement != null
        && group != null
        && member != null
        && agreement.belongsTo(member)
        && agreement.mayBeRunningWithoutLease(group)
        && agreement.epoch() <= stoppedEpoch;
  }

  private boolean isAcknowledgedBy(FromAgent.Report report) {
    return agreement != null
        && agreement.session() == session
        && agreement.offered().revision() == report.peersRevision()
        && agreement.acknowledged().revision() != report.peersRevision();
  }

  /**
   * Returns the slot's lease if this session holds it with the given epoch, and null otherwise. The
   * membership may already have ended.
   */
  private @Nullable Lease heldLease(int slot, long epoch) {
    Lease lease = group == null ? null : group.lease(slot);
    return lease != null && lease.session() == session && lease.epoch() == epoch ? lease : null;
  }
}
