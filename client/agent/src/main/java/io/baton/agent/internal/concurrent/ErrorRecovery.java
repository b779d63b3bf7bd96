package io.baton.agent.internal.concurrent;

import java.util.concurrent.TimeUnit;

/**
 * Decides when an engine repairs itself after an {@link Error}, and when it gives up. Guarded by
 * the engine's lock.
 */
public final class ErrorRecovery {
  private static final long REPAIR_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A failed input is retried after 10 ms, so these take about half a minute. */
  private static final int MAX_FAILED_INPUTS = 3_000;

  private final InternalErrors errors;
  private final AsyncLog log;
  private long repairedErrors;
  private long nextRepairAt = Long.MIN_VALUE;
  private int failedInputs;
  private boolean brokenLogged;

  public ErrorRecovery(InternalErrors errors, AsyncLog log) {
    this.errors = errors;
    this.log = log;
    this.repairedErrors = errors.count();
  }

  /**
   * Inputs that keep failing despite enough memory show that the core's state is damaged. Does not
   * allocate.
   */
  public void onInputFailed(Throwable failure) {
    errors.record(failure);
    if (!(failure instanceof OutOfMemoryError) && ++failedInputs >= MAX_FAILED_INPUTS) {
      errors.markBroken(failure);
    }
  }

  /**
   * Returns whether to repair now. A repair that fails records an error, and so becomes due again.
   */
  public boolean onInputSucceeded(long now) {
    failedInputs = 0;
    if (errors.isBroken() && !brokenLogged) {
      errors.problem().ifPresent(log::error);
      brokenLogged = true;
    }
    if (errors.count() == repairedErrors || now < nextRepairAt) {
      return false;
    }
    repairedErrors = errors.count();
    nextRepairAt = now + REPAIR_INTERVAL_NANOS;
    return true;
  }
}
