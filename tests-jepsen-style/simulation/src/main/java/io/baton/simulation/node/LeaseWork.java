package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LeaseLifecycle;

/**
 * Records what a simulated service actually does under one lease, regardless of what its agent
 * reports. Only this package modifies it.
 */
public final class LeaseWork {
  public final LeaseLifecycle lifecycle;
  boolean taskRunning;
  boolean ignoresInterrupts;
  public boolean onPassiveBegan;

  /** The true time since which the work runs; {@code Long.MAX_VALUE} if that is not known. */
  long runningSince = Long.MAX_VALUE;

  /** Whether the task hangs, so that it neither works nor returns. */
  boolean hung;

  /** Whether the agent has failed this slot alone, so that no other waits for its task. */
  boolean isolated;

  /** Whether a task or onPassive was interrupted, failed, or stopped the service by force. */
  public boolean cutShort;

  /** Whether the latest onPassive has thrown, so that the work goes on. */
  boolean stopFailed;

  /** Whether a release of this lease has ever outlasted {@code demote-deadline}. */
  public boolean overdue;

  /** Whether the service has resigned because its task had failed, which is a failover. */
  public boolean taskFailed;

  public boolean serviceFailed;
  public boolean agentClosing;

  /** When the service resigned, by the agent's clock; {@code Long.MAX_VALUE} if it has not. */
  public long resignedAt = Long.MAX_VALUE;

  LeaseWork(LeaseLifecycle lifecycle) {
    this.lifecycle = lifecycle;
  }

  /** Returns whether the service itself gave up the lease, by resigning, leaving or closing. */
  public boolean isGivenUp() {
    return agentClosing || resignedAt != Long.MAX_VALUE;
  }

  public long epoch() {
    return lifecycle.epoch();
  }
}
