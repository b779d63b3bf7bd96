package io.baton.run.postgres.decision;

/**
 * The client of a WAL sender, and how long a shutdown waits for it. A stalled client blocks the
 * shutdown both before and after the checkpoint.
 */
public enum WalConsumer {
  /** A member, which can fetch the rest after the restart, because its slot is kept. */
  MEMBER,
  /** A program such as {@code pg_receivewal}. */
  PHYSICAL,
  /** A subscriber. It gets all its WAL before the checkpoint begins. */
  LOGICAL;

  /**
   * Returns whether to end the WAL sender.
   *
   * @param waitedMillis for how long this sender may have delayed the current phase
   * @param idleMillis for how long it has read no WAL
   */
  public boolean hasDelayedTooLong(ClusterState phase, long waitedMillis, long idleMillis) {
    if (phase == ClusterState.SHUTTING_DOWN) {
      return false;
    } else if (this == MEMBER) {
      return waitedMillis >= (phase.isShutDown() ? 300 : 1_000);
    }
    return Math.min(waitedMillis, idleMillis) >= 5_000 || waitedMillis >= 20_000;
  }
}
