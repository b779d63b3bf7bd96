package io.baton.coordinator.state.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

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

  /** Returns a copy in which the holder of a lease begins a new lineage. */
  public ReplicatedData fork(Lease lease) {
    ReplicaRecord holder = replica(lease.member());
    return new ReplicatedData(
            group,
            replicas,
            lineages.fork(lease.epoch(), holder, this::usesLineage),
            inSync,
            succession)
        .with(holder.withLineage(lease.epoch()));
  }

  private boolean usesLineage(long epoch) {
    FinalPosition last = succession.finalPosition();
    return (last != null && last.lease().epoch() == epoch)
        || replicas.values().stream().anyMatch(each -> each.lineage() == epoch);
  }

  /** Returns a copy for a cluster that may have forgotten later promotions and in-sync sets. */
  public ReplicatedData asUnverified(long positionRequest) {
    return with(inSync.withMembers(Map.of())).with(new Succession(positionRequest, null, 0, true));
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
}
