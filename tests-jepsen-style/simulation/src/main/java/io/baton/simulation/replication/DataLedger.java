package io.baton.simulation.replication;

import io.baton.coordinator.state.model.ReplicaRecord;
import io.baton.coordinator.state.model.ReplicatedData;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What has really happened to one group's data, beside what the coordinators have committed. */
public final class DataLedger {
  private final List<SimDatabase> databases;
  private final Map<Long, WriteLog> acknowledgedByEpoch = new HashMap<>();
  private final Map<Long, WriteLog> promotions = new HashMap<>();
  private final Map<Long, String> chosenData = new HashMap<>();
  private WriteLog acknowledged = WriteLog.EMPTY;

  /** The last grant that was allowed to lose writes. Earlier primaries no longer count. */
  private long lastLossyEpoch;

  private long servingEpoch;
  private ReplicatedData records;
  private GroupSpec spec = GroupSpec.DEFAULT;

  DataLedger(String group, List<SimDatabase> databases) {
    this.databases = databases;
    this.records = ReplicatedData.empty(group);
  }

  public List<SimDatabase> databases() {
    return databases;
  }

  /**
   * Returns the coordinators' records. While a round's events are checked, they precede that round.
   */
  public ReplicatedData records() {
    return records;
  }

  /** Returns the spec of the same moment as {@link #records}. */
  public GroupSpec spec() {
    return spec;
  }

  public boolean isSynchronous() {
    return ReplicationMode.of(spec) == ReplicationMode.SYNCHRONOUS;
  }

  /** Returns the acknowledged writes, except for those that a grant was allowed to lose. */
  public WriteLog acknowledged() {
    return acknowledged;
  }

  /** Returns the writes that the primary of an epoch has inherited or acknowledged. */
  public WriteLog acknowledgedBy(long epoch) {
    return acknowledgedByEpoch.getOrDefault(epoch, WriteLog.EMPTY);
  }

  /** Returns the latest epoch whose holder was promoted, or was chosen at an operator's risk. */
  public long servingEpoch() {
    return servingEpoch;
  }

  /**
   * Returns the acknowledged writes that no promotion has discarded. Unlike {@link #acknowledged},
   * they are not reduced by a grant whose holder is never promoted.
   */
  public WriteLog served() {
    return acknowledgedBy(servingEpoch);
  }

  /** Returns the log with which an epoch's holder was promoted. It is empty until then. */
  public WriteLog promotedWith(long epoch) {
    return promotions.getOrDefault(epoch, WriteLog.EMPTY);
  }

  /** Returns whether the database of an epoch's holder has really become a primary. */
  public boolean wasPromoted(long epoch) {
    return promotions.containsKey(epoch);
  }

  /** Returns the data ID with which an epoch's holder was chosen. */
  public String chosenData(long epoch) {
    return chosenData.getOrDefault(epoch, "");
  }

  /**
   * Returns the lineage that is recorded for the database's present data, or 0 if there is none.
   */
  public long lineageOf(SimDatabase database) {
    ReplicaRecord record = records.replica(database.member());
    return record.dataId().equals(database.dataId()) ? record.lineage() : 0;
  }

  /** Returns whether the member is in the in-sync set, and its data is the recorded copy. */
  public boolean isInSync(SimDatabase database) {
    return records.inSync().contains(database.member())
        && records.replica(database.member()).dataId().equals(database.dataId());
  }

  void onCommitted(GroupSpec nextSpec, ReplicatedData nextRecords) {
    spec = nextSpec;
    records = nextRecords;
  }

  void onGranted(DataGrant grant) {
    long epoch = grant.event().epoch();
    chosenData.put(epoch, grant.record().dataId());
    if (grant.lossAccepted() || !grant.synchronous()) {
      lastLossyEpoch = epoch;
      acknowledged = acknowledged.commonPrefix(grant.holder().log());
    }
    acknowledgedByEpoch.put(epoch, acknowledged);
    servingEpoch = grant.lossAccepted() ? epoch : servingEpoch;
  }

  void onPromoted(SimDatabase primary) {
    promotions.put(primary.primaryEpoch(), primary.log());
    servingEpoch = Math.max(servingEpoch, primary.primaryEpoch());
  }

  /**
   * Returns whether a primary's acknowledgements must be honored. They need not be if it was
   * replaced at the risk of losing writes, or if it was wiped during its promotion and no in-sync
   * copy is left.
   */
  boolean isBinding(SimDatabase primary) {
    return primary.primaryEpoch() >= lastLossyEpoch
        && (primary.dataId().equals(chosenData(primary.primaryEpoch()))
            || databases.stream().anyMatch(this::isInSync));
  }

  void onAcknowledged(SimDatabase primary, WriteLog writes) {
    acknowledgedByEpoch.put(primary.primaryEpoch(), writes);
    if (isBinding(primary) && !acknowledged.contains(writes)) {
      acknowledged = writes;
    }
  }
}
