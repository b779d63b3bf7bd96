package io.baton.agent;

import java.time.Duration;

/**
 * The exclusive right to do some work: a {@link Lease}, a {@link io.baton.agent.lock.HeldLock} or a
 * {@link io.baton.agent.job.JobRun}. Its methods mean the same for all three. They are thread-safe,
 * and do not block.
 */
public interface Grant {
  /** Returns the fencing token, which is greater than that of every earlier grant of this right. */
  long epoch();

  /** Returns whether no other member can have this right now. */
  boolean isValid();

  /** Returns how long the grant stays valid without another renewal, or zero if it is not valid. */
  Duration remaining();
}
