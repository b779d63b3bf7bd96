package io.baton.coordinator.state.model;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.ReplayRule;
import org.jspecify.annotations.Nullable;

/**
 * The cluster-wide part of the replicated state.
 *
 * @param id the cluster id, or empty until the cluster is bootstrapped
 * @param revision the revision of the last change
 * @param compactedRevision the revision up to which, inclusive, events have been compacted away
 * @param answersFloor the lowest base revision for which a retry can still be recognized
 * @param featureLevel the level by which all coordinators write the log and decide commands
 * @param levelVersion the first Baton version that supports the feature level, for coordinators
 *     that do not; empty at level 1
 * @param suspectedTerm the term of the last leader that reported a mass session loss, or 0 if none
 *     has
 * @param pause the cluster-wide pause, or null if the cluster is not paused
 * @param firstRevision the revision of the cluster's first change, where 0 means 1
 */
public record ClusterInfo(
    String id,
    long revision,
    long compactedRevision,
    long answersFloor,
    long maxTtlMillis,
    long defaultTtlMillis,
    int featureLevel,
    long suspectedTerm,
    @Nullable PauseRecord pause,
    String levelVersion,
    long firstRevision)
    implements Entity {
  public static final Key KEY = new Key(Kind.CLUSTER, "", "", 0);
  public static final ClusterInfo INITIAL =
      new ClusterInfo("", 0, 0, 0, 60_000, 5_000, FeatureLevel.FIRST, 0, null, "", 0);

  @Override
  public Key key() {
    return KEY;
  }

  /** Returns whether the rule applies at the cluster's feature level. */
  public boolean has(ReplayRule rule) {
    return rule.isIn(featureLevel);
  }

  /** Returns whether the stored form is one that only a version with feature levels can read. */
  public boolean storesLevel() {
    return has(ReplayRule.STORED_LEVEL);
  }

  public ClusterInfo bootstrapped(String clusterId, long maxTtl, long defaultTtl, long first) {
    return new ClusterInfo(
        clusterId,
        revision,
        compactedRevision,
        answersFloor,
        maxTtl,
        defaultTtl,
        featureLevel,
        suspectedTerm,
        pause,
        levelVersion,
        first);
  }

  public ClusterInfo pause(@Nullable PauseRecord next) {
    return new ClusterInfo(
        id,
        revision,
        compactedRevision,
        answersFloor,
        maxTtlMillis,
        defaultTtlMillis,
        featureLevel,
        suspectedTerm,
        next,
        levelVersion,
        firstRevision);
  }

  /** Returns a copy with the given feature level and the first version that supports it. */
  public ClusterInfo withFeatureLevel(int level, String version) {
    return new ClusterInfo(
        id,
        revision,
        compactedRevision,
        answersFloor,
        maxTtlMillis,
        defaultTtlMillis,
        level,
        suspectedTerm,
        pause,
        version,
        firstRevision);
  }

  /** Returns a copy with the next revision, or with revision {@code atLeast} if that is higher. */
  public ClusterInfo next(long atLeast) {
    return with(Math.max(revision + 1, atLeast), compactedRevision, answersFloor, suspectedTerm);
  }

  public ClusterInfo compactedAt(long floor) {
    return with(revision, floor, answersFloor, suspectedTerm);
  }

  public ClusterInfo withResponseFloor(long floor) {
    return with(revision, compactedRevision, floor, suspectedTerm);
  }

  public ClusterInfo withSuspectedTerm(long term) {
    return with(revision, compactedRevision, answersFloor, term);
  }

  private ClusterInfo with(long nextRevision, long compacted, long floor, long suspected) {
    return new ClusterInfo(
        id,
        nextRevision,
        compacted,
        floor,
        maxTtlMillis,
        defaultTtlMillis,
        featureLevel,
        suspected,
        pause,
        levelVersion,
        firstRevision);
  }

  /** Returns whether the log may contain a member's {@link Evidence}. */
  public boolean storesEvidence() {
    return has(ReplayRule.TRACK_RECORDS);
  }

  /** Returns whether the times without a working holder are recorded. */
  public boolean recordsIncidents() {
    return has(ReplayRule.INCIDENTS);
  }
}
