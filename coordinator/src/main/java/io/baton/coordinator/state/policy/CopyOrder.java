package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.model.FinalPosition;
import io.baton.coordinator.state.model.Lineage;
import io.baton.coordinator.state.model.LineageHistory;
import io.baton.coordinator.state.model.ReplicaRecord;
import io.baton.coordinator.state.model.ReplicatedData;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Orders the copies of a group from the worst to the best. A copy is better if it has more of the
 * log of the last primary that served, and then if it has more beyond that.
 *
 * <p>Copies without a lineage come first. Among them, the lineage that a copy has lost still tells
 * which is more recent, unless the copy is empty.
 */
final class CopyOrder implements Comparator<ReplicaRecord> {
  private static final long UNKNOWN = -2;
  private static final long UNRELATED = -1;
  private static final Comparator<Rank> BY_RANK =
      Comparator.comparingLong(Rank::shared)
          .thenComparingLong(Rank::lineage)
          .thenComparingLong(Rank::offset);

  private final LineageHistory lineages;
  private final long reference;
  private final @Nullable FinalPosition last;

  /** How much a copy has of the reference lineage, and where its log ends. */
  private record Rank(long shared, long lineage, long offset) {}

  CopyOrder(ReplicatedData data) {
    this.lineages = data.lineages();
    this.reference = data.reference().epoch();
    this.last = data.succession().finalPosition();
  }

  @Override
  public int compare(ReplicaRecord one, ReplicaRecord other) {
    return BY_RANK.compare(rank(one), rank(other));
  }

  private Rank rank(ReplicaRecord copy) {
    if (copy.lineage() == 0) {
      return new Rank(
          UNKNOWN, copy.offset() == 0 ? 0 : copy.evidence().lostLineage(), copy.offset());
    }
    Lineage lineage = lineages.get(copy.lineage());
    long offset = upToFinal(lineage.epoch(), copy.offset());
    // A lineage in which the copy has no writes adds nothing to its parent.
    while (lineage.parent() != 0 && offset <= lineage.forkOffset()) {
      lineage = lineages.get(lineage.parent());
      offset = upToFinal(lineage.epoch(), offset);
    }
    long shared = lineages.sharedOffset(lineage.epoch(), offset, reference).orElse(UNRELATED);
    return new Rank(shared, lineage.epoch(), offset);
  }

  /** What a log has after its final offset is no write, so it must not decide anything. */
  private long upToFinal(long epoch, long offset) {
    return last != null && last.lease().epoch() == epoch
        ? Math.min(offset, last.offset().orElse(offset))
        : offset;
  }
}
