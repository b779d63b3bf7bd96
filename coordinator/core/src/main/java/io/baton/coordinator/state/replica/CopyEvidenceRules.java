package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.replica.ReplicationEvent.DataChange;

/** Derives from a copy's successive reports what a single report cannot show. Feature level 4. */
final class CopyEvidenceRules {
  private CopyEvidenceRules() {}

  /**
   * Returns whether a copy has less than it has reported as durable, which a rewind for a later
   * primary does not explain. Without an applied offset, only a restart counts: the offset of a
   * running service may go back by an incomplete record.
   *
   * @param keepsReceived whether a restart of an in-sync standby must keep its whole offset. It has
   *     confirmed commits up to there, however far its replay is behind
   */
  static boolean hasLostWrites(
      ReplicatedData data,
      ReplicaRecord before,
      Member member,
      ReplicaReport report,
      boolean keepsReceived) {
    boolean restarted = !before.reportOf(member).hasData();
    if (before.lineage() == 0 || !(restarted || report.details().appliedOffset().isPresent())) {
      return false;
    }
    long durable = before.evidence().durableOffset();
    if (keepsReceived
        && restarted
        && data.inSync().contains(member.id())
        && !data.lineages().get(before.lineage()).primary().equals(member.id())) {
      durable = before.offset();
    }
    Lineage own = data.lineages().get(before.lineage());
    if (own.isReachedAt(durable)
        && !own.isReachedAt(report.offset())
        && report.offset() >= own.forkOffset()) {
      return true; // The log ends where it is unknown whether its lineage has begun.
    }
    for (Lineage later : data.lineages().all()) {
      if (later.epoch() > before.lineage()) {
        durable = Math.min(durable, data.lineages().sharedOffset(before, later.epoch()).orElse(0));
      }
    }
    return report.offset() < durable;
  }

  /** Returns the new record of a copy with the evidence of its last report. */
  static ReplicaRecord observe(ReplicaRecord before, ReplicaRecord after, DataChange change) {
    boolean replaced = change != DataChange.NONE;
    CopyEvidence known = after.evidence();
    return after.with(
        new CopyEvidence(
            replaced ? 0 : known.source(),
            after.lastReport().appliedOffset(),
            Math.max(known.lostLineage(), replaced ? before.lineage() : 0),
            known.rollbackCount() + (change == DataChange.RESTORED ? 1 : 0),
            known.nextSourceEpoch(),
            known.unconfirmedEpoch()));
  }
}
