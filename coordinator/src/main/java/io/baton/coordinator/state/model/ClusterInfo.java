package io.baton.coordinator.state.model;

import io.baton.coordinator.state.spec.FeatureLevel;
import org.jspecify.annotations.Nullable;

/**
 * What belongs to the cluster as a whole.
 *
 * @param id empty until the cluster is founded
 * @param revision of the last change
 * @param compactedRevision events at or below it are gone
 * @param answersFloor a retry whose base revision is below it can't be judged any more
 * @param featureLevel by which everybody logs and decides
 * @param levelVersion the first version that knows that level, for who doesn't; empty at the first
 * @param suspectedTerm term of the leader that last suspected itself; 0: none
 * @param pause null: the cluster is not paused
 * @param firstRevision of its first change; 0: 1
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
  public static final ClusterInfo UNFOUNDED =
      new ClusterInfo("", 0, 0, 0, 60_000, 5_000, FeatureLevel.FIRST, 0, null, "", 0);

  /** Before the first command. */
  public static ClusterInfo unfounded() {
    return UNFOUNDED;
  }

  @Override
  public Key key() {
    return KEY;
  }

  /** Whether the cluster's feature level has graceful releases. */
  public boolean hasReleases() {
    return featureLevel >= FeatureLevel.THIRD;
  }

  public ClusterInfo founded(String clusterId, long maxTtl, long defaultTtl, long first) {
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

  /** At another feature level, which that version was the first to know. */
  public ClusterInfo raised(int level, String version) {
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

  /** One revision further, or more where the change has to have at least another. */
  public ClusterInfo next(long atLeast) {
    return with(Math.max(revision + 1, atLeast), compactedRevision, answersFloor, suspectedTerm);
  }

  public ClusterInfo compactedAt(long floor) {
    return with(revision, floor, answersFloor, suspectedTerm);
  }

  public ClusterInfo answersFrom(long floor) {
    return with(revision, compactedRevision, floor, suspectedTerm);
  }

  public ClusterInfo suspectedIn(long term) {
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
}
