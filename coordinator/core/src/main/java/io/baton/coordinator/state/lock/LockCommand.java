package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.spec.FeatureLevel;

/**
 * A command that changes a lock. Acquiring and releasing a plain lock creates no history event and
 * no revision.
 */
public sealed interface LockCommand extends Command {
  /**
   * Requests a lock of the member's group. Repeating the request with the same claim number has no
   * effect.
   *
   * @param waits whether to join the queue if the lock is held; if false, the request is rejected
   *     instead
   * @param persistMillis for how long after the grant the claim outlives its session, or 0
   */
  record Acquire(
      long session,
      String group,
      long joinRevision,
      long number,
      String name,
      int permits,
      long restMillis,
      boolean waits,
      long persistMillis)
      implements LockCommand {
    /**
     * Returns this request in a form that the feature level supports. Below level 7, a minimum hold
     * time stands in for persistence: it also applies if the session ends, and a release replaces
     * it. But neither a late release nor a proof of death ends it.
     */
    public Acquire atLevel(int featureLevel) {
      return neededLevel() <= featureLevel
          ? this
          : new Acquire(
              session,
              group,
              joinRevision,
              number,
              name,
              permits,
              Math.max(restMillis, persistMillis),
              waits,
              0);
    }

    @Override
    public int neededLevel() {
      return persistMillis == 0 ? FeatureLevel.FIRST : FeatureLevel.SEVENTH;
    }

    @Override
    public int textLength() {
      return name.length();
    }
  }

  /**
   * Releases a claim. The agent has permanently stopped all work under it.
   *
   * @param restMillis the remaining minimum hold time, during which a claim that was held keeps its
   *     place in the queue
   */
  record Release(long session, String group, long number, long restMillis) implements LockCommand {}

  /**
   * Restarts the times of a persistent claim, which may be orphaned.
   *
   * @param extension the agent's number for this extension. A repeated or older one has no effect
   */
  record ExtendLock(
      long session, String group, long number, long extension, long persistMillis, long restMillis)
      implements LockCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.SEVENTH;
    }
  }

  /**
   * Reports that the time of an orphaned claim has elapsed. Proposed by the leader.
   *
   * @param extension the latest extension that the leader saw. A later one makes this obsolete
   */
  record ExpireOrphan(long epoch, long extension) implements LockCommand {
    @Override
    public int neededLevel() {
      return FeatureLevel.SEVENTH;
    }
  }

  /** Reports that the minimum hold time of a claim has elapsed. Proposed by the leader. */
  record Rested(long epoch) implements LockCommand {}

  /** Takes a lock from its holders, and ends its minimum hold time, at an operator's request. */
  record RevokeLock(String group, String name) implements LockCommand {
    @Override
    public int textLength() {
      return name.length();
    }
  }

  /**
   * Reports that the holder of a revoked claim has certainly passed its deadline (protocol rule
   * 16). Proposed by the leader.
   *
   * @param specRevision the revision of the spec whose TTL the leader has waited for
   */
  record FreeLock(long epoch, long specRevision) implements LockCommand {}
}
