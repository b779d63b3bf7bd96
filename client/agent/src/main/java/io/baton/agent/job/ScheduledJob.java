package io.baton.agent.job;

import java.util.concurrent.CompletableFuture;

/**
 * This member's participation in a scheduled job. Stopping it affects neither the other members nor
 * the job's record. Thread-safe.
 */
public interface ScheduledJob extends AutoCloseable {
  /**
   * Stops claiming due times. A run that has begun is not interrupted.
   *
   * @return a future that completes when the job is no longer running on this member
   */
  CompletableFuture<Void> stop();

  /** Calls {@link #stop}, and does not wait for a run that has begun. */
  @Override
  default void close() {
    var _ = stop();
  }
}
