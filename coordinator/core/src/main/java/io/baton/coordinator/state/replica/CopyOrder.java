package io.baton.coordinator.state.replica;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Orders the copies of a group from the worst to the best. A copy is better if it has more of the
 * log of the last primary that served, and then if it has more beyond that. If the reports leave
 * open which of two copies has more of that log, the longer one is better, because promoting it
 * discards fewer writes in either case.
 *
 * <p>Copies without a lineage come first. Among them, the lineage that a copy has lost still tells
 * which is more recent, unless the copy is empty.
 *
 * <p>Waiting for an operator in open cases would keep asynchronous groups down after ordinary
 * double failures. The latest primary does not win outright, because its snapshot may be older than
 * its replica's.
 */
final class CopyOrder implements Comparator<ReplicaRecord> {
  private static final SharedLog UNKNOWN = new SharedLog(-2, -2);
  private static final SharedLog UNRELATED = new SharedLog(-1, -1);
  private static final Comparator<Rank> BY_RANK =
      Comparator.<Rank>comparingLong(rank -> rank.shared().most())
          .thenComparingLong(rank -> rank.shared().least())
          .thenComparingLong(Rank::lineage)
          .thenComparingLong(Rank::offset);

  private final ReplicatedData data;
  private final LineageHistory lineages;
  private final Lineage reference;
  private final List<Lineage> unproven;

  /** How much a copy has of the reference lineage, and where its log ends. */
  private record Rank(SharedLog shared, long lineage, long offset) {
    boolean isLongerAndMayBeAheadOf(Rank other) {
      return offset > other.offset && shared.most() > other.shared.least();
    }

    Rank withAtMost(long limit) {
      SharedLog limited =
          new SharedLog(Math.min(shared.least(), limit), Math.min(shared.most(), limit));
      return new Rank(limited, lineage, offset);
    }
  }

  CopyOrder(ReplicatedData data) {
    this.data = data;
    this.lineages = data.lineages();
    this.reference = data.reference();
    this.unproven = data.unprovenLineages();
  }

  /** Compares two copies as if each had as much of the last primary's log as it can have. */
  @Override
  public int compare(ReplicaRecord one, ReplicaRecord other) {
    return BY_RANK.compare(rank(one), rank(other));
  }

  /** Returns whether a copy is better than another, whichever writes the two really have. */
  boolean isCertainlyAhead(ReplicaRecord copy, ReplicaRecord other) {
    return compare(copy, other) > 0 && rank(copy).shared().least() >= rank(other).shared().most();
  }

  /** Returns whether a copy is certainly better than another, or is longer and may be better. */
  boolean mayBeAhead(ReplicaRecord copy, ReplicaRecord other) {
    return isCertainlyAhead(copy, other) || rank(copy).isLongerAndMayBeAheadOf(rank(other));
  }

  /** Returns whether no rival is better than a copy. That is so for at least one of any copies. */
  boolean isBest(ReplicaRecord copy, List<ReplicaRecord> rivals) {
    List<Rank> ranks = Stream.concat(Stream.of(copy), rivals.stream()).map(this::rank).toList();
    return rank(copy).equals(best(ranks, ranks));
  }

  private static Rank best(List<Rank> among, List<Rank> all) {
    Rank first = Collections.max(among, BY_RANK);
    List<Rank> longer = all.stream().filter(each -> each.isLongerAndMayBeAheadOf(first)).toList();
    return longer.isEmpty() ? first : best(longer, all);
  }

  private Rank rank(ReplicaRecord copy) {
    if (copy.lineage() == 0) {
      return new Rank(
          UNKNOWN, copy.offset() == 0 ? 0 : copy.evidence().lostLineage(), copy.offset());
    }
    Lineage lineage = lineages.get(copy.lineage());
    boolean unconfirmed = copy.evidence().unconfirmed() && !isBeyondItsSources(copy);
    long offset = unconfirmed ? copy.offset() : upToFinal(lineage.epoch(), copy.offset());
    // A lineage in which the copy has no writes adds nothing to its parent.
    while (lineage.parent() != 0
        && !lineage.parentUnconfirmed()
        && offset <= lineage.forkOffset()) {
      lineage = lineages.get(lineage.parent());
      offset = upToFinal(lineage.epoch(), offset);
    }
    Rank rank = rank(lineage.epoch(), offset, unconfirmed);
    return unconfirmed
            && copy.lineage() < reference.epoch()
            && isBeyondAllFrom(reference.epoch(), copy)
        ? rank.withAtMost(reference.latestForkOffset())
        : rank;
  }

  private Rank rank(long lineage, long offset, boolean unconfirmed) {
    SharedLog shared =
        Stream.concat(Stream.of(reference), unproven.stream())
            .map(last ->
                SharedLog.of(lineage, offset, unconfirmed, last.epoch(), lineages)
                    .orElseGet(() -> withoutCommonAncestor(lineage, offset, last)))
            .reduce(SharedLog::or)
            .orElseThrow();
    return new Rank(shared, lineage, offset);
  }

  /**
   * A later lineage without an ancestor began when an operator promoted a copy of unknown origin.
   * That copy may have any part of the primary's log.
   */
  private SharedLog withoutCommonAncestor(long lineage, long offset, Lineage primary) {
    Lineage root = lineages.get(lineage);
    while (root.parent() != 0) {
      root = lineages.get(root.parent());
    }
    long most = Math.min(Math.min(offset, root.latestForkOffset()), primary.highestOffset());
    return root.epoch() > primary.epoch() ? new SharedLog(UNRELATED.least(), most) : UNRELATED;
  }

  /**
   * A copy cannot have more of a later lineage than the members from which it would have got it.
   */
  private boolean isBeyondItsSources(ReplicaRecord copy) {
    Lineage source = lineages.get(copy.evidence().unconfirmedEpoch());
    List<Lineage> later = lineages.after(copy.lineage());
    if (later.size() == 1) {
      return endsBelow(source.primary(), copy) || endsBelow(lineages.latest().primary(), copy);
    }
    return !later.isEmpty() && isBeyondAllFrom(later.get(0).epoch(), copy);
  }

  /**
   * Returns whether a copy is longer than a lineage and all later ones, and so has no write of
   * theirs.
   */
  private boolean isBeyondAllFrom(long epoch, ReplicaRecord copy) {
    return lineages.after(epoch - 1).stream()
        .filter(each -> mayHaveFed(each.primary(), copy))
        .allMatch(each -> showsEnd(each) && endsBelow(each.primary(), copy));
  }

  /** Replicas follow only a primary that has started, but then reconnect to it by themselves. */
  private boolean mayHaveFed(String primary, ReplicaRecord copy) {
    return lineages.after(copy.lineage() - 1).stream()
        .anyMatch(each -> each.primary().equals(primary) && !each.unstarted());
  }

  /** A primary that has followed another may have been rewound since. */
  private boolean showsEnd(Lineage lineage) {
    long current = data.replica(lineage.primary()).lineage();
    return current == lineage.epoch()
        || (current > lineage.epoch()
            && lineages.after(lineage.epoch()).stream().allMatch(Lineage::unstarted));
  }

  private boolean endsBelow(String member, ReplicaRecord copy) {
    ReplicaRecord record = data.replica(member);
    long request = data.succession().positionRequest();
    return record.lineage() != 0
        && record.lastReport().hasData()
        && request != 0
        && record.lastReport().positionRequest() >= request
        && record.offset() < copy.offset();
  }

  /** What a log has after its final offset is no write, so it must not decide anything. */
  private long upToFinal(long epoch, long offset) {
    FinalPosition last = data.succession().finalPosition();
    return last != null && last.lease().epoch() == epoch
        ? Math.min(offset, last.offset().orElse(offset))
        : offset;
  }
}
