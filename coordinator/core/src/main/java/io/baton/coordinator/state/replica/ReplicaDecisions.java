package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.MemberEvent;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.decision.Decision;
import io.baton.coordinator.state.decision.LeaseTerminations;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.replica.ReplicationEvent.DataChange;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.ReplicationMode;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides a member's report on its copy of the data, and derives the lineages of the copies from
 * it. Reads the state but does not change it.
 */
public final class ReplicaDecisions {
  private ReplicaDecisions() {}

  public static Decision report(
      ClusterInfo cluster, Group group, Member member, AgentCommand.ReportReplica command) {
    ReplicaReport report = command.report();
    ReplicatedData data = group.replication();
    if (data == null || !data.isNew(member, report)) {
      return Decision.noChange();
    }
    if (!data.hasRoomFor(member.id())) {
      Optional<ReplicaRecord> evicted =
          report.hasData() ? evictable(group, data) : Optional.empty();
      if (evicted.isEmpty()) {
        return Decision.reject(
            Outcome.Code.LIMIT,
            "replica",
            "a group can have at most " + StateLimits.MAX_REPLICAS + " copies of its data");
      }
      data = data.without(evicted.get().member());
    }
    List<Event> events = events(cluster, group, data, member, report);
    MemberReadiness readiness = command.readiness();
    // A holder's readiness must follow its lapses, and nothing is granted while it holds the slot.
    if (readiness != null && readiness != member.readiness() && !group.hasLeases()) {
      events.add(
          new MemberEvent.ReadinessChanged(
              member.group(), member.id(), readiness, command.readinessDetail(), null));
    }
    return Decision.accept(Outcome.Done.DONE, events);
  }

  /**
   * Returns the events that make the claimant of a restored group its primary. It alone is in sync,
   * because a standby that it waits for may not have caught up yet (protocol rule 36).
   */
  public static List<Event> resumeAfterRestore(Group group, Lease lease, ReplicaReport report) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return List.of();
    }
    ReplicaRecord holder =
        ReplicaRecord.unknown(lease.member()).withReport(lease.joinRevision(), report);
    ReplicatedData next = advanceLineages(data.restartedFrom(lease, holder), true);
    InSyncSet none = new InSyncSet(lease.epoch(), 0, Map.of(), 0);
    boolean synchronous = ReplicationMode.of(group.info().spec()) == ReplicationMode.SYNCHRONOUS;
    return List.of(
        new ReplicationEvent.Reported(next, lease.member(), DataChange.NONE),
        new ReplicationEvent.InSyncChanged(
            data.group(), data.inSync(), synchronous ? none.withOnly(holder) : none));
  }

  private static Optional<ReplicaRecord> evictable(Group group, ReplicatedData data) {
    return data.replicas().values().stream()
        .filter(
            each -> group.member(each.member()) == null && !data.inSync().contains(each.member()))
        .filter(each -> !each.member().equals(data.lineages().latest().primary()))
        .min(ReplicaRecord.BY_POSITION);
  }

  private static List<Event> events(
      ClusterInfo cluster, Group group, ReplicatedData data, Member member, ReplicaReport report) {
    boolean dataFirst = cluster.has(ReplayRule.DATA_BEFORE_POLICY);
    boolean keepsReceived = cluster.has(ReplayRule.STANDBYS_KEEP_RECEIVED_LOG);
    Lease held =
        group
            .leases()
            .filter(lease -> lease.session() == member.session())
            .findFirst()
            .orElse(null);
    ReplicaRecord before = data.replica(member.id());
    ReplicaRecord after =
        before.withReport(member.joinRevision(), held == null ? report.withoutStandbys() : report);
    boolean sameCopy = dataFirst && report.hasData() && report.dataId().equals(before.dataId());
    // A copy may have the writes of a lineage that unverified records have missed.
    boolean attributable = !(dataFirst && data.succession().unverified());
    if (sameCopy && attributable) {
      // This precedes recording the offset, which would otherwise extend the wrong lineage.
      after = new LineageAttribution(data.lineages()).attribute(before, after);
      after = new UnconfirmedSources(data).attributeRewind(before, after, member);
    }
    DataChange change =
        sameCopy && CopyEvidenceRules.hasLostWrites(data, before, member, report, keepsReceived)
            ? DataChange.RESTORED
            : change(data, before.withLineage(after.lineage()), report);
    if (dataFirst && report.hasData()) {
      after = CopyEvidenceRules.observe(before, after, change);
    }
    if (dataFirst) {
      after = new UnconfirmedSources(data).observe(before, after, member);
    }
    ReplicatedData next = change == DataChange.NONE ? data.with(after) : replace(data, after);
    InSyncSet inSync =
        change == DataChange.NONE ? data.inSync() : data.inSync().without(member.id());
    if (held != null && change == DataChange.FIRST) {
      // Replication was enabled after this lease had been granted.
      next = next.fork(held);
      if (ReplicationMode.of(group.info().spec()) == ReplicationMode.SYNCHRONOUS) {
        inSync = inSync.withOnly(after);
      }
    }
    if (attributable) {
      next = advanceLineages(next, dataFirst);
    }
    boolean lost = held != null && data.isIntact(held) && !next.isIntact(held);
    if (dataFirst && held != null && !held.isRevoked() && !next.hasBegun(held)) {
      lost = change != DataChange.NONE || lacksConfirmedWrites(next, member);
      if (!lost && report.hasData() && report.details().detachedForEpoch() == held.epoch()) {
        next = LineageStart.begin(group, next, held, true);
        inSync = next.inSync();
      }
    }
    List<Event> events = new ArrayList<>();
    events.add(new ReplicationEvent.Reported(withLateFinalOffset(next), member.id(), change));
    if (!inSync.equals(data.inSync())) {
      events.add(new ReplicationEvent.InSyncChanged(data.group(), data.inSync(), inSync));
    }
    if (held != null && !held.isRevoked()) {
      events.addAll(HolderActivity.events(cluster, group, held, report.details().activity()));
    }
    // The grant may have crossed this report, in which case the agent sees nothing wrong.
    if (held != null && !held.isRevoked() && lost) {
      events.add(
          LeaseTerminations.revokeLost(
              held,
              ChangeCause.SERVICE_FAILED,
              "the holder no longer has the data with which it was chosen"));
    }
    return events;
  }

  /** Returns whether a holder that was chosen for being in sync turns out to have less. */
  private static boolean lacksConfirmedWrites(ReplicatedData data, Member holder) {
    return data.inSync().contains(holder.id())
        && !data.isInSync(data.replica(holder.id()))
        && data.succession().acceptedMembership() != holder.joinRevision();
  }

  private static DataChange change(
      ReplicatedData data, ReplicaRecord before, ReplicaReport report) {
    if (!report.hasData()) {
      return DataChange.NONE;
    }
    if (!report.dataId().equals(before.dataId())) {
      return before.hasData() ? DataChange.REPLACED : DataChange.FIRST;
    }
    return report.offset() < data.lineages().get(before.lineage()).forkOffset()
        ? DataChange.RESTORED
        : DataChange.NONE;
  }

  /** Records a different copy. It inherits neither the lineage nor an operator's choice. */
  private static ReplicatedData replace(ReplicatedData data, ReplicaRecord copy) {
    Succession succession = data.succession();
    return data.with(copy.withLineage(0))
        .with(
            succession.acceptedMembership() == copy.joinRevision()
                ? succession.withLossAcceptedFor(0)
                : succession);
  }

  /**
   * Moves each follower that has reached its source's start offset to that lineage. All are
   * checked, because the primary may report after them.
   */
  private static ReplicatedData advanceLineages(ReplicatedData data, boolean dataFirst) {
    ReplicatedData next = data;
    for (ReplicaRecord replica : data.replicas().values()) {
      Lineage source = data.lineages().get(replica.lastReport().sourceEpoch());
      if (replica.lastReport().hasData()
          && source.isReachedAt(replica.offset())
          && data.lineages().mayGain(source, replica)) {
        ReplicaRecord advanced = replica.withLineage(source.epoch());
        boolean first = dataFirst && replica.lineage() == 0;
        next = next.with(first ? new UnconfirmedSources(data).onFirstLineage(advanced) : advanced);
      }
    }
    return next;
  }

  /** Takes the final offset of a holder that finished stopping only after its lease had ended. */
  private static ReplicatedData withLateFinalOffset(ReplicatedData data) {
    FinalPosition last = data.succession().finalPosition();
    return last == null || last.offset().isPresent()
        ? data
        : data.with(
            data.succession()
                .withFinalPosition(
                    FinalPosition.of(last.lease(), data.replica(last.lease().member()))));
  }
}
