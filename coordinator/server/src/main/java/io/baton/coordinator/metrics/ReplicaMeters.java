package io.baton.coordinator.metrics;

import io.baton.coordinator.service.extension.WaitingFailover;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.StateVerdict;
import io.baton.coordinator.service.port.StoreStats;
import io.baton.metrics.MeterGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The metrics that a coordinator reports about itself, its Raft log and its store. Owned by the
 * metrics thread.
 */
final class ReplicaMeters {
  private final KeyedMeters<LogStatus> log;
  private final KeyedMeters<Follower> followers;
  private final KeyedMeters<StateVerdict> verdicts;
  private final KeyedMeters<Waits> waits;
  private final KeyedMeters<CoordinatorStats> node;
  private boolean coreResponsive;

  private record Follower(long lagEntries, long silentMillis, boolean lagging) {}

  /** The numbers of failovers that wait for one voter. */
  private record Waits(int refused, int silent) {
    Waits plus(Waits other) {
      return new Waits(refused + other.refused, silent + other.silent);
    }
  }

  ReplicaMeters(MeterGroup meters) {
    this.log = KeyedMeters.single(meters, ReplicaMeters::registerLog);
    this.followers = KeyedMeters.byLabel("peer", meters, ReplicaMeters::registerFollower);
    this.verdicts = KeyedMeters.byLabel("peer", meters, ReplicaMeters::registerVerdict);
    this.waits = KeyedMeters.byLabel("peer", meters, ReplicaMeters::registerWaits);
    this.node = KeyedMeters.single(meters, ReplicaMeters::registerNode);
    meters.flag(
        "baton_core_responsive",
        "Whether the core thread responded in time during this scrape.",
        () -> coreResponsive);
  }

  /**
   * Updates the metrics. If the statistics are empty because the core thread did not respond, their
   * series are removed, so that stale values are not mistaken for current ones.
   */
  void update(LogStatus status, Optional<CoordinatorStats> stats) {
    coreResponsive = stats.isPresent();
    log.update(Optional.of(status));
    node.update(stats);
    verdicts.update(status.stateVerdicts());
    Map<String, Follower> byId =
        status.peers().stream()
            .filter(peer -> peer.silentMillis() >= 0)
            .collect(Collectors.toMap(LogStatus.PeerStatus::id, peer -> follower(status, peer)));
    followers.update(byId);
    waits.update(
        stats.map(current -> byVoter(byId.keySet(), current.waitingFailovers())).orElse(Map.of()));
  }

  private static Follower follower(LogStatus leader, LogStatus.PeerStatus peer) {
    return new Follower(
        Math.max(0, leader.committedIndex() - peer.matchIndex()),
        peer.silentMillis(),
        peer.lagging());
  }

  /** Includes every follower, so that its series exist before the first failover waits. */
  private static Map<String, Waits> byVoter(
      Set<String> followers, List<WaitingFailover> failovers) {
    Map<String, Waits> counts = new HashMap<>();
    followers.forEach(id -> counts.put(id, new Waits(0, 0)));
    for (WaitingFailover failover : failovers) {
      failover.refusing().forEach(voter -> counts.merge(voter, new Waits(1, 0), Waits::plus));
      failover.silent().forEach(voter -> counts.merge(voter, new Waits(0, 1), Waits::plus));
    }
    return counts;
  }

  private static void registerWaits(MeterGroup meters, Supplier<Waits> waits) {
    String help = "Failovers that wait for a voter, by whether it has refused or is silent.";
    meters.gauge("baton_failovers_waiting", help, () -> waits.get().refused(), "vote", "refused");
    meters.gauge("baton_failovers_waiting", help, () -> waits.get().silent(), "vote", "silent");
  }

  private static void registerLog(MeterGroup meters, Supplier<LogStatus> log) {
    meters.flag(
        "baton_raft_has_leader",
        "Whether this coordinator knows of a leader.",
        () -> !log.get().leaderId().isEmpty());
    meters.flag(
        "baton_raft_is_leader",
        "Whether this coordinator is the leader.",
        () -> log.get().role() == LogStatus.RaftRole.LEADER);
    meters.gauge("baton_raft_term", "Current Raft term.", () -> log.get().term());
    meters.gauge(
        "baton_raft_committed_index",
        "Index of the last log entry known to be committed.",
        () -> log.get().committedIndex());
    meters.gauge(
        "baton_raft_applied_index",
        "Index of the last log entry applied by this coordinator.",
        () -> log.get().appliedIndex());
  }

  private static void registerFollower(MeterGroup meters, Supplier<Follower> follower) {
    meters.gauge(
        "baton_raft_peer_lag_entries",
        "Committed log entries that the follower is missing.",
        () -> follower.get().lagEntries());
    meters.gauge(
        "baton_raft_peer_silent_seconds",
        "Time since the follower last responded to the leader.",
        () -> follower.get().silentMillis() / 1000.0);
    meters.flag(
        "baton_raft_peer_lagging",
        "Whether the follower lacks log entries that were committed at least 10 seconds ago.",
        () -> follower.get().lagging());
  }

  private static void registerVerdict(MeterGroup meters, Supplier<StateVerdict> verdict) {
    meters.flag(
        "baton_state_mismatch",
        "Whether the voter's state differs from another voter's, and no majority confirms it.",
        () -> verdict.get().isMismatch());
    meters.gauge(
        "baton_state_compared_index",
        "Log index at which the voter's state was last compared with another voter's.",
        () -> verdict.get().index());
  }

  private static void registerNode(MeterGroup meters, Supplier<CoordinatorStats> node) {
    meters.gauge(
        "baton_revision",
        "Latest revision applied by this coordinator.",
        () -> node.get().revision());
    meters.gauge(
        "baton_feature_level", "The cluster's feature level.", () -> node.get().featureLevel());
    meters.gauge("baton_sessions", "Sessions in the cluster.", () -> node.get().sessions());
    meters.gauge(
        "baton_lock_claims",
        "Lock claims that are held, waiting, or kept for their minimum hold time.",
        () -> node.get().lockClaims());
    meters.gauge(
        "baton_session_streams",
        "Sessions that are connected to this coordinator.",
        () -> node.get().streams());
    meters.gauge(
        "baton_watches", "Watches that this coordinator serves.", () -> node.get().watches());
    meters.flag(
        "baton_read_only",
        "Whether free disk space is below the watermark.",
        () -> node.get().readOnly());
    registerStore(meters, () -> node.get().store());
  }

  private static void registerStore(MeterGroup meters, Supplier<StoreStats> store) {
    meters.gauge(
        "baton_snapshot_index",
        "Index of the last log entry included in a snapshot, or -1 if there is no snapshot.",
        () -> store.get().snapshotIndex());
    meters.gauge(
        "baton_rocksdb_files_bytes", "Size of RocksDB's SST files.", () -> store.get().fileBytes());
    meters.gauge(
        "baton_rocksdb_memtables_bytes",
        "Size of RocksDB's memtables, which have not been flushed yet.",
        () -> store.get().memoryBytes());
    meters.gauge(
        "baton_rocksdb_block_cache_bytes",
        "Size of RocksDB's block cache.",
        () -> store.get().cacheBytes());
    meters.gauge(
        "baton_rocksdb_pending_compaction_bytes",
        "RocksDB's estimate of the data waiting for compaction.",
        () -> store.get().unmergedBytes());
    meters.gauge(
        "baton_rocksdb_keys",
        "RocksDB's estimate of the number of keys.",
        () -> store.get().keys());
    meters.flag(
        "baton_rocksdb_write_stalled",
        "Whether RocksDB is delaying or stopping writes.",
        () -> store.get().stalled());
  }
}
