package io.baton.coordinator.metrics;

import io.baton.coordinator.service.LogStatus;
import io.baton.coordinator.service.StoreStats;
import io.baton.metrics.MeterGroup;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What a coordinator says of itself, its log and its store. The page's thread owns it. */
final class ReplicaMeters {
  private final KeyedMeters<LogStatus> log;
  private final KeyedMeters<Follower> followers;
  private final KeyedMeters<CoordinatorStats> node;
  private boolean answers;

  private record Follower(long lagEntries, long silentMillis) {}

  ReplicaMeters(MeterGroup meters) {
    this.log = KeyedMeters.ofOne(meters, ReplicaMeters::describeLog);
    this.followers = KeyedMeters.by("peer", meters, ReplicaMeters::describeFollower);
    this.node = KeyedMeters.ofOne(meters, ReplicaMeters::describeNode);
    meters.flag(
        "baton_core_responsive",
        "Whether the core thread has answered for this page in time.",
        () -> answers);
  }

  /** No figures: the core thread has not answered, and old ones would pass for new. */
  void show(LogStatus status, Optional<CoordinatorStats> figures) {
    answers = figures.isPresent();
    log.show(Optional.of(status));
    node.show(figures);
    followers.show(
        status.peers().stream()
            .filter(peer -> peer.silentMillis() >= 0)
            .collect(Collectors.toMap(LogStatus.LogCopy::id, peer -> follower(status, peer))));
  }

  private static Follower follower(LogStatus leader, LogStatus.LogCopy peer) {
    return new Follower(
        Math.max(0, leader.committedIndex() - peer.matchIndex()), peer.silentMillis());
  }

  private static void describeLog(MeterGroup meters, Supplier<LogStatus> log) {
    meters.flag(
        "baton_raft_has_leader",
        "Whether this coordinator knows a leader.",
        () -> !log.get().leaderId().isEmpty());
    meters.flag(
        "baton_raft_is_leader",
        "Whether this coordinator leads.",
        () -> log.get().role() == LogStatus.RaftRole.LEADER);
    meters.gauge("baton_raft_term", "Raft's term.", () -> log.get().term());
    meters.gauge(
        "baton_raft_committed_index",
        "The last entry of the log that is known to be committed.",
        () -> log.get().committedIndex());
    meters.gauge(
        "baton_raft_applied_index",
        "The last entry of the log that was applied here.",
        () -> log.get().appliedIndex());
  }

  private static void describeFollower(MeterGroup meters, Supplier<Follower> follower) {
    meters.gauge(
        "baton_raft_peer_lag_entries",
        "Committed entries that a follower lacks.",
        () -> follower.get().lagEntries());
    meters.gauge(
        "baton_raft_peer_silent_seconds",
        "Since a follower last answered the leader.",
        () -> follower.get().silentMillis() / 1000.0);
  }

  private static void describeNode(MeterGroup meters, Supplier<CoordinatorStats> node) {
    meters.gauge("baton_revision", "The revision that was applied.", () -> node.get().revision());
    meters.gauge(
        "baton_feature_level", "The cluster's feature level.", () -> node.get().featureLevel());
    meters.gauge("baton_sessions", "Sessions of the cluster.", () -> node.get().sessions());
    meters.gauge(
        "baton_lock_claims",
        "Claims of locks: held, waiting and resting.",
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
    describeStore(meters, () -> node.get().store());
  }

  private static void describeStore(MeterGroup meters, Supplier<StoreStats> store) {
    meters.gauge(
        "baton_snapshot_index",
        "The last entry of the log that is in a snapshot; -1: there is none.",
        () -> store.get().snapshotIndex());
    meters.gauge("baton_rocksdb_files_bytes", "RocksDB's tables.", () -> store.get().fileBytes());
    meters.gauge(
        "baton_rocksdb_memtables_bytes",
        "What RocksDB has not written to tables yet.",
        () -> store.get().memoryBytes());
    meters.gauge(
        "baton_rocksdb_block_cache_bytes", "RocksDB's cache.", () -> store.get().cacheBytes());
    meters.gauge(
        "baton_rocksdb_pending_compaction_bytes",
        "What RocksDB estimates that it has to merge.",
        () -> store.get().unmergedBytes());
    meters.gauge("baton_rocksdb_keys", "Keys, by RocksDB's estimate.", () -> store.get().keys());
    meters.flag(
        "baton_rocksdb_write_stalled",
        "Whether RocksDB delays or stops writes.",
        () -> store.get().stalled());
  }
}
