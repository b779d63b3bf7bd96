package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.InboundMessage.Overdue;
import io.baton.agent.internal.protocol.time.NanoTimes;
import org.jspecify.annotations.Nullable;

/**
 * The stop of a released lease, for which the successor waits however long it takes. Holds the
 * retries of a failed {@code onPassive}, and the steps against work that has outlasted {@code
 * demote-deadline}. Those are the steps that follow a revocation, but the lease is still renewed.
 */
final class AwaitedStop {
  private static final long FIRST_RETRY_NANOS = 100 * NanoTimes.MILLI;
  private static final long MAX_RETRY_NANOS = 5 * NanoTimes.SECOND;

  private boolean failover;
  private @Nullable Overdue order;
  private boolean tasksInterrupted;
  private @Nullable OverrunEscalation escalation;
  private long describeAt = NanoTimes.NEVER;
  private @Nullable String lastError;
  private long retryDelay = FIRST_RETRY_NANOS;
  private long retryAt = NanoTimes.NEVER;

  /** Records that the work has failed. A failover has a time limit, and repeats no call. */
  void markFailover() {
    failover = true;
  }

  boolean isFailover() {
    return failover;
  }

  /** Returns the coordinators' instruction, or null while the release is within its deadline. */
  @Nullable Overdue order() {
    return order;
  }

  void order(@Nullable Overdue next) {
    tasksInterrupted &= next == order;
    order = next;
  }

  /** Returns whether the tasks were interrupted while the lease stayed valid. */
  boolean areTasksInterrupted() {
    return tasksInterrupted;
  }

  void onTasksInterrupted() {
    tasksInterrupted = true;
  }

  /** Returns the further steps, or null if the stop is not overdue. */
  @Nullable OverrunEscalation escalation() {
    return escalation;
  }

  void escalate(OverrunEscalation steps) {
    escalation = steps;
  }

  void describeBy(long time) {
    describeAt = Math.min(describeAt, time);
  }

  /** Returns from when the member reports where the work is. */
  long describeAt() {
    return describeAt;
  }

  /** Returns why the latest {@code onPassive} has failed, or null if none has. */
  @Nullable String lastError() {
    return lastError;
  }

  void scheduleRetry(String error, long now) {
    lastError = error;
    retryAt = now + retryDelay;
    retryDelay = Math.min(MAX_RETRY_NANOS, 2 * retryDelay);
  }

  /** Returns until when {@code onPassive} is held back, or {@link NanoTimes#NEVER} if it is not. */
  long retryAt() {
    return retryAt;
  }

  /** Brings a pending retry forward to the given time. */
  void retryBy(long time) {
    retryAt = retryAt == NanoTimes.NEVER ? retryAt : Math.min(retryAt, time);
  }

  void allowRetry() {
    retryAt = NanoTimes.NEVER;
  }
}
