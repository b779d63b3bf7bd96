package io.baton.simulation;

import io.baton.agent.internal.protocol.Tenure;

/**
 * What a simulated service really does under one lease, regardless of what its agent reports. Only
 * {@link SimWork} changes it.
 */
final class Work {
  final Tenure tenure;
  boolean taskRunning;
  boolean onPassiveBegan;

  /** Whether a task or onPassive was interrupted, failed, or stopped the service by force. */
  boolean cutShort;

  boolean serviceFailed;
  boolean agentClosing;

  /** When the service resigned, by the agent's clock; {@code Long.MAX_VALUE} if it has not. */
  long resignedAt = Long.MAX_VALUE;

  Work(Tenure tenure) {
    this.tenure = tenure;
  }

  /** Whether the service itself gave the lease up, by resigning or by closing its agent. */
  boolean isGivenUp() {
    return agentClosing || resignedAt != Long.MAX_VALUE;
  }

  long epoch() {
    return tenure.epoch();
  }
}
