package io.baton.coordinator.state.model;

/**
 * What the coordinators remember about a copy from earlier reports, from feature level 4 on.
 *
 * @param source the latest epoch for which the copy has detached, or 0
 * @param durableOffset the offset that the copy must still have after a restart
 * @param lostLineage the latest lineage that the member's data has had and lost, or 0
 * @param rollbackCount how often the member's data has lost writes without changing its data ID
 */
public record CopyEvidence(long source, long durableOffset, long lostLineage, int rollbackCount) {
  /** The value below feature level 4. */
  public static final CopyEvidence NONE = new CopyEvidence(0, 0, 0, 0);

  public CopyEvidence withSource(long epoch) {
    return new CopyEvidence(epoch, durableOffset, lostLineage, rollbackCount);
  }
}
