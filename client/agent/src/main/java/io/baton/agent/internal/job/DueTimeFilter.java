package io.baton.agent.internal.job;

import java.time.Instant;

/** Lets the task of a scheduled job leave a due time to the other members. */
public interface DueTimeFilter {
  /**
   * Returns whether this member may claim a due time. If not, it asks again every few seconds,
   * until the due time is superseded or missed. Runs that an operator requests are not filtered.
   */
  boolean mayClaim(Instant dueTime) throws InterruptedException;
}
