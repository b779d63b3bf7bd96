package io.baton.simulation.replication;

import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaStatus;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimMembership;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The model database of one member. It knows nothing about leases: a primary accepts writes until
 * it is demoted, even while its agent is paused or dead. Its log survives a crash.
 */
public final class SimDatabase {
  private final SimulatedCluster cluster;
  private final SimAgent agent;

  /** The offset that each connected standby has confirmed. */
  private final Map<String, Long> confirmed = new TreeMap<>();

  private Set<String> synchronousStandbys = Set.of();
  private WriteLog log = WriteLog.EMPTY;
  private String dataId;
  private int copies;
  private boolean wiped;
  private long rewoundFor;
  private int rollbacks;
  private boolean running = true;
  private long primaryEpoch;

  /** The offset up to which no client is waiting for an acknowledgement. */
  private long answered;

  private @Nullable ReplicationStream upstream;
  private long stalledUntil;
  private final SimReplay replay;

  /** The epoch for which the database has stopped receiving, until it follows a primary again. */
  private long detachedFor;

  /** The epoch of the primary that the database was last told to follow, or was itself. */
  private long sourceEpoch;

  /** Whether the log was rolled back, and the coordinators have yet to get a report of it. */
  private boolean rollbackUnreported;

  SimDatabase(SimulatedCluster cluster, SimAgent agent) {
    this.cluster = cluster;
    this.agent = agent;
    this.dataId = agent.member() + "-0";
    this.replay = new SimReplay(cluster);
  }

  public String member() {
    return agent.member();
  }

  public SimAgent agent() {
    return agent;
  }

  /** Returns the current membership of the agent in the replicated group. */
  public SimMembership membership() {
    return agent.membership(agent.mainGroup());
  }

  public WriteLog log() {
    return log;
  }

  /** Returns the identity of the data, or an empty string if there is no data. */
  public String dataId() {
    return dataId;
  }

  /** Returns the epoch under which this database was promoted, or 0 if it is a replica. */
  public long primaryEpoch() {
    return primaryEpoch;
  }

  /**
   * Returns whether the data was wiped or rolled back, and has not replicated from a primary since.
   */
  public boolean isWiped() {
    return wiped;
  }

  /** Returns the epoch of the primary for which the log was last rewound, or 0. */
  public long rewoundFor() {
    return rewoundFor;
  }

  /** Returns how often the log was taken back to a disk snapshot. */
  public int rollbacks() {
    return rollbacks;
  }

  boolean isRollbackUnreported() {
    return rollbackUnreported;
  }

  boolean isDetachedFor(long epoch) {
    return detachedFor == epoch;
  }

  long sourceEpoch() {
    return sourceEpoch;
  }

  private boolean isStalled() {
    return cluster.scheduler().now() < stalledUntil || rollbackUnreported;
  }

  boolean isRunning() {
    return running && !dataId.isEmpty();
  }

  boolean isPrimary() {
    return isRunning() && primaryEpoch != 0;
  }

  boolean canReach(SimDatabase other) {
    return running
        && other.isRunning()
        && !cluster.links().isCutBetween(agent.index(), other.agent.index());
  }

  // ------------------------------------------------------------------ the agent's calls

  ReplicaCondition probe() {
    return replay.describe(status());
  }

  private ReplicaStatus status() {
    if (!isRunning()) {
      return ReplicaStatus.unavailable("simulated");
    }
    return isPrimary()
        ? ReplicaStatus.primary(dataId, log.length(), confirmed)
        : ReplicaStatus.replica(dataId, log.length(), upstream != null && upstream.isConnected());
  }

  void setSynchronousStandbys(Set<String> members) {
    synchronousStandbys = Set.copyOf(members);
    trace("waits for " + members.stream().sorted().toList());
    acknowledge();
  }

  void promote(long epoch) {
    stopFollowing();
    primaryEpoch = epoch;
    sourceEpoch = epoch;
    answered = log.length();
    confirmed.clear();
    trace("is promoted");
  }

  void demote() {
    primaryEpoch = 0;
    trace("is demoted");
  }

  /** Stops receiving the log. Returns whether that succeeded. */
  boolean detach(long epoch) {
    if (!isRunning() || isPrimary()) {
      return false;
    }
    stopFollowing();
    detachedFor = epoch;
    cluster.replication().tracker().onDetached(this, epoch);
    trace("detaches for epoch " + epoch);
    return true;
  }

  /**
   * Starts replicating, after a rewind or a clone if necessary. Returns whether that succeeded.
   * Some calls for a holder that has detached succeed before its promotion.
   */
  boolean follow(SimDatabase primary, long epoch, boolean reclones) {
    boolean early =
        !primary.isPrimary() && primary.isDetachedFor(epoch) && cluster.random().nextBoolean();
    if (primaryEpoch != 0 || !(primary.isPrimary() || early) || !canReach(primary)) {
      return false;
    }
    cluster.recordCase(CoverageCase.FOLLOWED_EARLY, early);
    detachedFor = 0;
    sourceEpoch = epoch;
    stopFollowing();
    boolean diverged = !primary.log.contains(log);
    if (dataId.isEmpty() || reclones || (diverged && cluster.random().nextInt(4) == 0)) {
      cluster.recordCase(CoverageCase.REPLICA_CLONED);
      replaceData(primary.log.prefix(primary.log.length() - cluster.random().nextInt(20)));
    } else if (diverged) {
      cluster.recordCase(CoverageCase.REPLICA_REWOUND);
      log = log.commonPrefix(primary.log);
      rewoundFor = early ? epoch : primary.primaryEpoch;
      cluster.replication().tracker().onRewound(this);
    }
    wiped = false;
    upstream = new ReplicationStream(cluster, primary, this);
    trace("follows " + primary.member());
    return true;
  }

  private void stopFollowing() {
    if (upstream != null) {
      upstream.close();
      upstream = null;
    }
  }

  // ------------------------------------------------------------------ writes and replication

  /** Accepts writes from clients, if this database is a primary. */
  void write(int writes) {
    if (isPrimary()) {
      log = log.append(primaryEpoch, writes);
      cluster.replication().tracker().onWritten(this);
      acknowledge();
    }
  }

  void replicate() {
    replay.advance(log.length());
    if (upstream != null) {
      upstream.poll(isStalled());
    }
  }

  void onReceived(WriteLog received) {
    if (received.contains(log) && received.length() > log.length()) {
      log = received;
    }
  }

  void onConfirmed(String standby, WriteLog received) {
    if (isPrimary() && log.contains(received)) {
      confirmed.merge(standby, received.length(), Math::max);
      acknowledge();
    }
  }

  void onDisconnected(String standby) {
    confirmed.remove(standby);
  }

  private void acknowledge() {
    long offset = log.length();
    for (String standby : synchronousStandbys) {
      offset = Math.min(offset, confirmed.getOrDefault(standby, 0L));
    }
    if (isPrimary() && offset > answered) {
      answered = offset;
      cluster.replication().tracker().onAcknowledged(this, log.prefix(offset));
    }
  }

  // ------------------------------------------------------------------ faults

  /** Stops receiving the log for a while, but stays connected. */
  public void stall(long nanos) {
    stalledUntil = Math.max(stalledUntil, cluster.scheduler().now() + nanos);
  }

  /**
   * Kills the database, and restarts it later.
   *
   * @param keepsRole whether a primary restarts as a primary, unless it is demoted meanwhile
   */
  public void crash(long nanos, boolean keepsRole) {
    running = false;
    primaryEpoch = keepsRole ? primaryEpoch : 0;
    answered = log.length();
    confirmed.clear();
    stopFollowing();
    trace("crashes");
    cluster.scheduler().after(nanos, () -> running = true);
  }

  /** Kills the database, and leaves it with no data, a new empty log or an old backup. */
  public void wipe(long nanos) {
    cluster.replication().tracker().beforeWipe(this);
    crash(nanos, false);
    int variant = cluster.random().nextInt(3);
    replaceData(log.prefix(variant == 0 ? log.length() - cluster.random().nextInt(100) : 0));
    dataId = variant == 1 ? "" : dataId;
    wiped = true;
    trace("is wiped");
  }

  /** Kills the database, and takes its log back to an earlier offset under the same data ID. */
  void rollBack(long offset, long nanos) {
    crash(nanos, false);
    log = offset > 0 ? log.prefix(offset) : WriteLog.EMPTY;
    wiped = true;
    rollbacks++;
    rollbackUnreported = true;
    detachedFor = 0;
    trace("is rolled back");
  }

  void onRollbackReported() {
    rollbackUnreported = false;
  }

  /** Creates a new, empty log. */
  void initialize() {
    replaceData(WriteLog.EMPTY);
  }

  private void replaceData(WriteLog replacement) {
    log = replacement.length() > 0 ? replacement : WriteLog.EMPTY;
    dataId = member() + "-" + ++copies;
    detachedFor = 0;
    rollbackUnreported = false;
  }

  private void trace(String action) {
    cluster.trace("database", () -> this + " " + action);
  }

  @Override
  public String toString() {
    return member() + " (data \"" + dataId + "\", " + log + ")";
  }
}
