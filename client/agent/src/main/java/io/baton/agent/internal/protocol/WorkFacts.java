package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.time.NanoTimes;
import org.jspecify.annotations.Nullable;

/**
 * The input from which an {@link AgentCore} reads what the service's threads are doing. No method
 * blocks or has a side effect. The defaults describe a service that has only callbacks.
 *
 * <p>The core reads these facts when it needs them, and keeps no copy. A task begins without the
 * agent's lock: it counts itself, and then checks for a release. The core marks the release, and
 * then reads the count. A copy that was made before the mark could miss a task.
 */
public interface WorkFacts {
  WorkFacts NONE = new WorkFacts() {};

  /**
   * Returns whether {@code runIfActive} tasks are running under a lease that is being released. The
   * return of the last task must be passed to {@link AgentCore#onTasksReturned}.
   */
  default boolean hasTasksInFlight(LeaseLifecycle lease) {
    return false;
  }

  /**
   * Returns whether the slot's stop must wait for a task for which no other slot should wait. Its
   * return must be passed to {@link AgentCore#onTasksReturned}.
   */
  default boolean isSlotTaskRunning(LeaseLifecycle lease) {
    return false;
  }

  /** Returns whether the work consists of tasks or guarded calls, which obey the deadline. */
  default boolean stopsAtDeadline(LeaseLifecycle lease) {
    return false;
  }

  /** Returns whether the lease has started only once {@link AgentCore#onOpened} says so. */
  default boolean opensLater(LeaseLifecycle lease) {
    return false;
  }

  /** Returns the evidence if earlier work hangs so that this lease cannot start, or else null. */
  default @Nullable String hangingPredecessor(LeaseLifecycle lease) {
    return null;
  }

  /** Says what a start is waiting for at its promote deadline. */
  default String describeSlowStart(LeaseLifecycle lease) {
    return "onActive did not return in time";
  }

  /** Returns the first frames of a task or callback that runs under the lease, if there is one. */
  default String locateWork(LeaseLifecycle lease) {
    return "";
  }

  /** Returns when the work under the lease has last reported progress. */
  default long lastProgress(LeaseLifecycle lease) {
    return NanoTimes.DISTANT_PAST;
  }

  /** Returns when the latest {@code onActive} in the lease's group last turned to another slot. */
  default long lastStartProgress(LeaseLifecycle lease) {
    return NanoTimes.DISTANT_PAST;
  }
}
