package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * What the coordinators know about a group's replicated data. It exists exactly while the group's
 * spec enables replication, which requires feature level 3.
 *
 * @param replicas the record of each copy, by member
 */
public record ReplicatedData(
    String group,
    Map<String, ReplicaRecord> replicas,
    LineageHistory lineages,
    InSyncSet inSync,
    Succession succession)
    implements Entity {
  public ReplicatedData {
    replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
  }

  public static ReplicatedData empty(String group) {
    return new ReplicatedData(
        group, Map.of(), new LineageHistory(List.of()), InSyncSet.NONE, Succession.NONE);
  }

  @Override
  public Key key() {
    return new Key(Kind.REPLICATION, group, "", 0);
  }

  /** Returns the record of a member, which has no data if the member has never reported any. */
  public ReplicaRecord replica(String member) {
    ReplicaRecord known = replicas.get(member);
    return known == null ? ReplicaRecord.unknown(member) : known;
  }

  /** Returns whether a report is newer than the last one of the same membership. */
  public boolean isNew(Member member, ReplicaReport report) {
    return report.sequence() > replica(member.id()).reportOf(member).sequence();
  }

  /** Returns whether the holder still has the copy with which it got the lease. */
  public boolean isIntact(Lease lease) {
    return replica(lease.member()).lineage() == lease.epoch();
  }

  /** Returns the members, other than the latest primary, whose copies have its lineage. */
  public List<String> followers() {
    Lineage latest = lineages.latest();
    return replicas.values().stream()
        .filter(each -> each.lineage() != 0 && each.lineage() == latest.epoch())
        .map(ReplicaRecord::member)
        .filter(member -> !member.equals(latest.primary()))
        .toList();
  }

  /**
   * Returns how much a copy lacks of the latest primary's log, or empty if that is unknown. Members
   * report at different times, so the holder's own measurement is used if it is lower.
   */
  public OptionalLong lag(ReplicaRecord replica) {
    if (succession.unverified()) {
      return OptionalLong.empty();
    }
    OptionalLong lag = lineages.lag(replica);
    ReplicaRecord primary = replica(lineages.latest().primary());
    if (lag.isPresent() && replica.equals(primary) && succession.positionRequest() == 0) {
      return OptionalLong.of(0); // A standby's report can be newer than the holder's.
    }
    Long confirmed = primary.lastReport().standbyOffsets().get(replica.member());
    return lag.isEmpty() || confirmed == null || replica.lineage() != primary.lineage()
        ? lag
        : OptionalLong.of(Math.min(lag.getAsLong(), Math.max(0, primary.offset() - confirmed)));
  }

  /** Returns whether the holder's lineage has begun, without which it accepts no writes. */
  public boolean hasBegun(Lease lease) {
    return lineages.latest().epoch() >= lease.epoch();
  }

  /** Returns a copy in which the holder of a lease begins a new lineage at its last report. */
  public ReplicatedData fork(Lease lease) {
    return fork(lease, false, this::usesLineage);
  }

  private ReplicatedData fork(Lease lease, boolean exact, LongPredicate inUse) {
    ReplicaRecord holder = replica(lease.member());
    return new ReplicatedData(
            group, replicas, lineages.fork(lease.epoch(), holder, exact, inUse), inSync, succession)
        .with(holder.withLineage(lease.epoch()));
  }

  /**
   * Returns a copy in which a holder's lineage begins, from feature level 4 on. This ends the
   * conditions under which the holder was chosen. The final position may stay until the holder has
   * started, because the lease may still have to return.
   *
   * @param exact whether the holder has stopped receiving
   * @param lossless whether the holder has reached the final position, or is ahead of it
   */
  public ReplicatedData beginLineage(
      Lease lease, boolean synchronous, boolean exact, boolean lossless) {
    ReplicaRecord holder = replica(lease.member());
    FinalPosition last = succession.finalPosition();
    long served = lineages.lastServed().epoch();
    ReplicatedData known = succession.unverified() ? withCopiesUnknown() : this;
    ReplicatedData next =
        known
            .fork(lease, exact, epoch -> epoch == served || usesLineage(epoch))
            .withUnstarted(lease, true)
            .with(
                Succession.NONE
                    .withFinalPosition(lossless ? last : null)
                    .withAttempts(succession.attempts()));
    if (!synchronous) {
      return next;
    }
    return next.with(isInSync(holder) ? inSync.with(holder) : inSync.withOnly(holder));
  }

  /**
   * Returns records in which no copy has a lineage. Unverified records may have missed whole
   * lineages, so they do not show how much of the log any two copies have in common.
   */
  private ReplicatedData withCopiesUnknown() {
    Map<String, ReplicaRecord> next = new TreeMap<>(replicas);
    next.replaceAll((member, copy) -> copy.withLineage(0));
    return new ReplicatedData(group, next, lineages, inSync, succession);
  }

  /**
   * Returns records in which the holder's lineage is the only one, and begins at its report.
   * Unverified records may have missed that lineage, or may know a later one that never served.
   */
  ReplicatedData restartedFrom(Lease lease, ReplicaRecord holder) {
    return new ReplicatedData(
            group,
            withCopiesUnknown().replicas,
            new LineageHistory(List.of()),
            inSync,
            Succession.NONE)
        .with(holder)
        .fork(lease);
  }

  /** Returns whether the member's copy is recorded, or can be. */
  public boolean hasRoomFor(String member) {
    return replicas.containsKey(member) || replicas.size() < StateLimits.MAX_REPLICAS;
  }

  /** Returns a copy in which the holder's start ends the search for a successor. */
  public ReplicatedData start(Lease lease) {
    return withUnstarted(lease, false)
        .with(succession.withFinalPosition(null).withAttempts(List.of()));
  }

  /** Returns a copy in which the latest holder counts as a primary only if it has written. */
  public ReplicatedData withStartUnknown() {
    Lineage latest = lineages.latest();
    boolean unstarted = latest.highestOffset() <= latest.latestForkOffset();
    return new ReplicatedData(
        group, replicas, lineages.withUnstarted(latest.epoch(), unstarted), inSync, succession);
  }

  /** Returns a copy that does not trust level 3 to have noticed a replica's reconnection. */
  public ReplicatedData withReconnectionsInDoubt() {
    Map<String, ReplicaRecord> next = new TreeMap<>(replicas);
    next.replaceAll((member, copy) ->
        lineages.mayHaveReconnected(member, copy.lineage(), copy.offset(), Long.MAX_VALUE)
            ? copy.with(copy.evidence().withUnconfirmed(copy.lineage()))
            : copy);
    return new ReplicatedData(group, next, lineages.withReconnectionsInDoubt(), inSync, succession);
  }

  private ReplicatedData withUnstarted(Lease lease, boolean unstarted) {
    return new ReplicatedData(
        group, replicas, lineages.withUnstarted(lease.epoch(), unstarted), inSync, succession);
  }

  /** Returns whether a copy has every write that a synchronous group has acknowledged. */
  public boolean isInSync(ReplicaRecord replica) {
    return isComplete(replica)
        || (inSync.contains(replica.member()) && replica.offset() >= inSync.offset());
  }

  /**
   * Returns whether a copy has every write of every primary: it is at the final position, and no
   * later lineage has begun.
   */
  public boolean isComplete(ReplicaRecord replica) {
    FinalPosition last = succession.finalPosition();
    return last != null
        && last.offset().isPresent()
        && last.lease().epoch() == lineages.latest().epoch()
        && last.isReachedBy(replica, lineages);
  }

  /**
   * Returns the lineage against which copies are measured from feature level 4 on: that of the last
   * primary that served. If no copy of it is left, it is that of the last holder.
   */
  public Lineage reference() {
    Lineage served = lineages.lastServed();
    boolean copyExists =
        replicas.values().stream()
            .anyMatch(each -> lineages.sharedOffset(each, served.epoch()).isPresent());
    return copyExists ? served : lineages.latest();
  }

  /**
   * Returns how much of the reported log a copy's promotion discards, or empty if that is unknown.
   */
  public OptionalLong loss(ReplicaRecord replica) {
    Lineage reference = reference();
    FinalPosition last = succession.finalPosition();
    if (succession.unverified()) {
      return OptionalLong.empty();
    }
    if (last != null
        && last.lease().epoch() == reference.epoch()
        && last.isReachedBy(replica, lineages)) {
      return OptionalLong.of(0);
    }
    long shared = SharedLog.certain(replica, reference.epoch(), lineages);
    return shared < 0
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, reference.highestOffset() - shared));
  }

  /**
   * Returns the lineages after the {@link #reference} whose holders may have served, because they
   * have either received or accepted writes.
   */
  public List<Lineage> unprovenLineages() {
    return lineages.after(reference().epoch()).stream()
        .filter(later -> later.highestOffset() > later.forkOffset())
        .toList();
  }

  /**
   * Returns whether a copy lacks writes that {@link #loss} does not count, as they are unproven.
   */
  public boolean mayLackLaterWrites(ReplicaRecord replica) {
    return lineages.after(lineages.lastServed().epoch()).stream()
        .filter(later -> later.highestOffset() > later.forkOffset())
        .anyMatch(
            later -> SharedLog.certain(replica, later.epoch(), lineages) < later.highestOffset());
  }

  private boolean usesLineage(long epoch) {
    FinalPosition last = succession.finalPosition();
    return (last != null && last.lease().epoch() == epoch)
        || replicas.values().stream().anyMatch(each -> each.lineage() == epoch);
  }

  /** Returns a copy for a cluster that may have forgotten later promotions and in-sync sets. */
  public ReplicatedData asUnverified(long positionRequest) {
    return with(inSync.withMembers(Map.of()))
        .with(new Succession(positionRequest, null, 0, true, List.of()));
  }

  public ReplicatedData with(ReplicaRecord replica) {
    Map<String, ReplicaRecord> next = new TreeMap<>(replicas);
    next.put(replica.member(), replica);
    return new ReplicatedData(group, next, lineages.observe(replica), inSync, succession);
  }

  public ReplicatedData with(InSyncSet next) {
    return new ReplicatedData(group, replicas, lineages, next, succession);
  }

  public ReplicatedData with(Succession next) {
    return new ReplicatedData(group, replicas, lineages, inSync, next);
  }

  public ReplicatedData without(String member) {
    Map<String, ReplicaRecord> next = new TreeMap<>(replicas);
    next.remove(member);
    return new ReplicatedData(group, next, lineages, inSync, succession);
  }

  /** Returns whether the member reports on a service that has never had a copy. */
  public boolean isBuilding(Member member) {
    ReplicaRecord copy = replica(member.id());
    return !copy.hasData() && copy.joinRevision() == member.joinRevision();
  }
}
