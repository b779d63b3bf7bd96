package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * The tree of a group's lineages, which tells how much of the log two copies have in common.
 *
 * <p>An unconfirmed copy that is longer than a primary's log has none of its writes, once that
 * primary and all later ones have reported where they ended. The excess is from an abandoned
 * branch.
 *
 * @param all the lineages, oldest first
 */
public record LineageHistory(List<Lineage> all) {
  public LineageHistory {
    all = List.copyOf(all);
  }

  /** Returns the lineage that began last, or {@link Lineage#NONE}. */
  public Lineage latest() {
    return all.isEmpty() ? Lineage.NONE : all.get(all.size() - 1);
  }

  /** Returns the latest lineage whose holder has served, or {@link Lineage#NONE}. */
  public Lineage lastServed() {
    return all.stream().filter(Lineage::hasServed).reduce(Lineage.NONE, (earlier, later) -> later);
  }

  /** Returns the lineage of an epoch, or {@link Lineage#NONE}. */
  public Lineage get(long epoch) {
    return all.stream().filter(each -> each.epoch() == epoch).findFirst().orElse(Lineage.NONE);
  }

  /**
   * Returns the offset up to which a copy has the log of a lineage, or empty if they have no known
   * common ancestor.
   */
  public OptionalLong sharedOffset(ReplicaRecord replica, long epoch) {
    return sharedOffset(replica.lineage(), replica.offset(), epoch);
  }

  /** Like {@link #sharedOffset(ReplicaRecord, long)}, for a log that ends at this position. */
  public OptionalLong sharedOffset(long lineage, long offset, long epoch) {
    return branchesBetween(lineage, epoch)
        .map(path -> path.stream().mapToLong(Lineage::forkOffset).reduce(offset, Math::min))
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }

  /**
   * Returns the lineages that lead from the common ancestor of two lineages to either, newest
   * first, or empty if they have no known common ancestor.
   */
  Optional<List<Lineage>> branchesBetween(long one, long other) {
    List<Lineage> branches = new ArrayList<>();
    long older = Math.min(one, other);
    long newer = Math.max(one, other);
    while (older != 0 && older != newer) {
      Lineage branch = get(newer);
      branches.add(branch);
      newer = Math.max(older, branch.parent());
      older = Math.min(older, branch.parent());
    }
    return older == 0 ? Optional.empty() : Optional.of(branches);
  }

  /** Returns the lineages that began after that of an epoch, oldest first. */
  public List<Lineage> after(long epoch) {
    return all.stream().filter(each -> each.epoch() > epoch).toList();
  }

  /** Returns whether a later holder was chosen without some of the log that a lineage inherited. */
  private boolean isAbandoned(Lineage lineage) {
    return after(lineage.epoch()).stream()
        .map(later -> sharedOffset(lineage.epoch(), lineage.forkOffset(), later.epoch()))
        .anyMatch(shared -> shared.isEmpty() || shared.getAsLong() < lineage.forkOffset());
  }

  /**
   * Returns whether a copy that follows the primary of a lineage may take that lineage.
   *
   * <p>An abandoned lineage gains no followers. A database reconnects to its source's address by
   * itself, so it may have reached an offset with a later primary's writes while its agent still
   * reports the earlier epoch.
   */
  public boolean mayGain(Lineage source, ReplicaRecord follower) {
    return source.epoch() > follower.lineage()
        && !source.primary().equals(follower.member())
        && !isAbandoned(source);
  }

  /** Returns how much of the latest lineage a copy lacks, or empty if that is unknown. */
  public OptionalLong lag(ReplicaRecord replica) {
    OptionalLong shared = sharedOffset(replica, latest().epoch());
    return shared.isEmpty()
        ? shared
        : OptionalLong.of(Math.max(0, latest().highestOffset() - shared.getAsLong()));
  }

  /**
   * Returns whether a replica's log goes beyond the point at which the primary of its lineage was
   * promoted again, before the given epoch. The replica may then have reconnected by itself.
   */
  boolean mayHaveReconnected(String member, long lineage, long offset, long beforeEpoch) {
    String primary = get(lineage).primary();
    return !primary.equals(member)
        && after(lineage).stream()
            .filter(later -> later.epoch() < beforeEpoch && later.primary().equals(primary))
            .anyMatch(
                later -> sharedOffset(lineage, offset, later.epoch()).orElse(offset) < offset);
  }

  /** Returns a copy in which the parents of holders that may have reconnected are unconfirmed. */
  LineageHistory withReconnectionsInDoubt() {
    return new LineageHistory(
        all.stream()
            .map(each ->
                mayHaveReconnected(each.primary(), each.parent(), each.forkOffset(), each.epoch())
                    ? each.withParentUnconfirmed()
                    : each)
            .toList());
  }

  LineageHistory withUnstarted(long epoch, boolean unstarted) {
    return new LineageHistory(
        all.stream()
            .map(each -> each.epoch() == epoch ? each.withUnstarted(unstarted) : each)
            .toList());
  }

  LineageHistory observe(ReplicaRecord replica) {
    return new LineageHistory(
        all.stream()
            .map(each -> each.epoch() == replica.lineage() ? each.observe(replica) : each)
            .toList());
  }

  /**
   * Adds the lineage of a new holder, and drops the oldest unused ones. Their children are linked
   * to their parents, so that a long series of failed promotions does not make the other copies
   * unrelated.
   */
  LineageHistory fork(long epoch, ReplicaRecord holder, boolean exact, LongPredicate inUse) {
    List<Lineage> next = new ArrayList<>(all);
    next.add(
        new Lineage(
            epoch,
            holder.member(),
            holder.lineage(),
            holder.offset(),
            OptionalLong.empty(),
            holder.offset(),
            exact,
            false,
            holder.evidence().unconfirmed()));
    int index = 0;
    while (next.size() > StateLimits.LINEAGES_KEPT && index < next.size() - 1) {
      if (inUse.test(next.get(index).epoch())) {
        index++;
      } else {
        Lineage dropped = next.remove(index);
        next.replaceAll(each -> each.bypass(dropped));
      }
    }
    return new LineageHistory(next);
  }
}
