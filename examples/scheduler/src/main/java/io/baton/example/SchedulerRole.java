package io.baton.example;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.fence.FencedException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the scheduler when the role changes. An ACTIVE member has advanced the fence and
 * runs jobs; a PASSIVE member has stopped. The agent calls {@code onActive} and {@code onPassive}
 * in pairs on one thread, so this class needs no lock. Any thread may call {@link #isActive}.
 *
 * <p>It prints an event before and after each change: {@code activating} and {@code active}, or
 * {@code passivating} and {@code passive}.
 */
final class SchedulerRole implements RoleListener {
  private final JobDatabase database;
  private final String member;
  private final LoopMonitor monitor;

  private volatile @Nullable JobRunner runner;

  /**
   * Creates a listener in the PASSIVE role.
   *
   * @param monitor monitors the job loop, and is called on the worker thread
   */
  SchedulerRole(JobDatabase database, String member, LoopMonitor monitor) {
    this.database = database;
    this.member = member;
    this.monitor = monitor;
  }

  /**
   * Advances the fence, and then starts running jobs.
   *
   * @throws SQLException if the database is unreachable; the lease then moves to another member
   * @throws FencedException if the fence has already seen a newer epoch
   */
  @Override
  public void onActive(Lease lease) throws SQLException {
    EventOutput.print("activating", fields(lease));
    runner = JobRunner.start(database, lease, member, monitor);
    EventOutput.print("active", fields(lease));
  }

  /** Stops running jobs, and returns when the current job has finished. */
  @Override
  public void onPassive(Lease lease, Cause cause) throws InterruptedException {
    EventOutput.print("passivating", fields(lease) + " cause=" + cause);
    JobRunner stopping = runner;
    runner = null;
    if (stopping != null) {
      stopping.stop();
    }
    EventOutput.print("passive", fields(lease) + " cause=" + cause);
  }

  @Override
  public void onPassive(Cause cause) {
    throw new UnsupportedOperationException("the agent calls onPassive(Lease, Cause) instead");
  }

  /** Returns whether the job runner has been started and not stopped. */
  boolean isActive() {
    return runner != null;
  }

  private String fields(Lease lease) {
    return "group=" + lease.group() + " member=" + member + " epoch=" + lease.epoch();
  }
}
