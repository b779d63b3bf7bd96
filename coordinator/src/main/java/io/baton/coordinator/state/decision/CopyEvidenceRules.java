package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.model.CopyEvidence;
import io.baton.coordinator.state.model.Lineage;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.ReplicaRecord;
import io.baton.coordinator.state.model.ReplicaReport;
import io.baton.coordinator.state.model.ReplicatedData;

/** Derives from a copy's successive reports what a single report cannot show. Feature level 4. */
final class CopyEvidenceRules {
  private CopyEvidenceRules() {}

  /**
   * Returns whether a copy has less than it has reported as durable, which a rewind for a later
   * primary does not explain. Without an applied offset, only a restart counts: the offset of a
   * running service may go back by an incomplete record.
   */
  static boolean hasLostWrites(
      ReplicatedData data, ReplicaRecord before, Member member, ReplicaReport report) {
    boolean restarted = !before.reportOf(member).hasData();
    if (before.lineage() == 0 || !(restarted || report.details().appliedOffset().isPresent())) {
      return false;
    }
    long durable = before.evidence().durableOffset();
    for (Lineage later : data.lineages().all()) {
      if (later.epoch() > before.lineage()) {
        durable = Math.min(durable, data.lineages().sharedOffset(before, later.epoch()).orElse(0));
      }
    }
    return report.offset() < durable;
  }

  /** Returns the record with the evidence of its last report, before a lost lineage is removed. */
  static ReplicaRecord observe(ReplicaRecord copy, boolean replaced) {
    CopyEvidence known = copy.evidence();
    return !copy.lastReport().hasData()
        ? copy
        : copy.with(
            new CopyEvidence(
                replaced ? 0 : known.source(),
                copy.lastReport().appliedOffset(),
                Math.max(known.lostLineage(), replaced ? copy.lineage() : 0)));
  }

  /**
   * Records the source of a copy that has detached for a new primary. If its log is a prefix of
   * that primary's, it stays one. It then gets the lineage even if the primary fails, or its agent
   * restarts, before it has confirmed that it follows.
   */
  static ReplicatedData noteSource(ReplicatedData data, String member) {
    ReplicaRecord copy = data.replica(member);
    long epoch = copy.lastReport().details().detachedForEpoch();
    if (!copy.lastReport().hasData() || epoch == 0 || epoch == copy.evidence().source()) {
      return data;
    }
    boolean isPrefix = data.lineages().sharedOffset(copy, epoch).orElse(-1) == copy.offset();
    return data.with(copy.with(copy.evidence().withSource(isPrefix ? epoch : 0)));
  }
}
