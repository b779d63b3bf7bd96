package io.baton.coordinator.state.model;

import java.util.Comparator;

/**
 * What is known about one member's copy of the data. The record outlasts the membership.
 *
 * @param dataId the identity of the copy, or empty if the member has never reported one
 * @param lineage the latest epoch of which the copy has everything that the holder had at its
 *     promotion, or 0 if there is none
 * @param joinRevision the membership that sent {@code lastReport}
 */
public record ReplicaRecord(
    String member,
    String dataId,
    long lineage,
    long offset,
    long joinRevision,
    ReplicaReport lastReport) {
  /** Orders copies from the least to the most recent position. */
  public static final Comparator<ReplicaRecord> BY_POSITION =
      Comparator.comparingLong(ReplicaRecord::lineage).thenComparingLong(ReplicaRecord::offset);

  static ReplicaRecord unknown(String member) {
    return new ReplicaRecord(member, "", 0, 0, 0, ReplicaReport.NONE);
  }

  public boolean hasData() {
    return !dataId.isEmpty();
  }

  /** Returns the last report of this membership, ignoring those of earlier memberships. */
  public ReplicaReport reportOf(Member current) {
    return current.joinRevision() == joinRevision ? lastReport : ReplicaReport.NONE;
  }

  /** Returns a copy with a newer report. A report without data leaves the position as it is. */
  public ReplicaRecord withReport(long membership, ReplicaReport report) {
    return report.hasData()
        ? new ReplicaRecord(member, report.dataId(), lineage, report.offset(), membership, report)
        : new ReplicaRecord(member, dataId, lineage, offset, membership, report);
  }

  public ReplicaRecord withLineage(long epoch) {
    return new ReplicaRecord(member, dataId, epoch, offset, joinRevision, lastReport);
  }
}
