package io.baton.agent.internal.runtime;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** The service's view of a lease: implements {@link Lease} on top of a {@link LeaseLifecycle}. */
final class HeldLease implements Lease {
  private final LeaseLifecycle lifecycle;
  private final AgentClock clock;
  private final AtomicInteger tasksInFlight = new AtomicInteger();

  /** Guarded by the agent's lock. */
  private SlotTask slotTask = SlotTask.NONE;

  /** The state of the thread that {@link SlotTasks} runs for this lease. */
  enum SlotTask {
    NONE,
    RUNNING,
    RETURNED
  }

  HeldLease(LeaseLifecycle lifecycle, AgentClock clock) {
    this.lifecycle = lifecycle;
    this.clock = clock;
  }

  @Override
  public String group() {
    return lifecycle.group();
  }

  @Override
  public int slot() {
    return lifecycle.slot();
  }

  @Override
  public long epoch() {
    return lifecycle.epoch();
  }

  @Override
  @Deprecated(since = "0.4.0")
  public void assertActive() {
    if (!isValid()) {
      throw isHeld()
          ? NotActiveException.unconfirmed(group(), slot(), epoch())
          : new NotActiveException(group(), slot(), epoch());
    }
  }

  @Override
  public void assertHeld() {
    if (!isHeld()) {
      throw new NotActiveException(group(), slot(), epoch());
    }
  }

  /**
   * Returns whether the lease has ended permanently. A lease that is merely not held may still be
   * confirmed. Meaningful only after the lease was started.
   */
  boolean hasEnded() {
    return lifecycle.hasEnded();
  }

  @Override
  public boolean isHeld() {
    return lifecycle.isHeldAt(clock.nanos());
  }

  @Override
  @Deprecated(since = "0.4.0")
  public boolean isActive() {
    return lifecycle.isValidAt(clock.nanos());
  }

  @Override
  public Duration remaining() {
    return Duration.ofNanos(lifecycle.remainingAt(clock.nanos()));
  }

  @Override
  public boolean isReleaseRequested() {
    return lifecycle.isReleaseRequested() || lifecycle.hasEnded();
  }

  @Override
  public Duration remainingToStop() {
    return Duration.ofNanos(lifecycle.remainingToStopAt(clock.nanos()));
  }

  @Override
  public Duration demoteDeadline() {
    return Duration.ofNanos(lifecycle.demoteNanos());
  }

  /**
   * Counts a task before the task reads {@link #isReleaseRequested}. The core sets that flag before
   * it reads the count, so at least one side sees the other's write, and the core needs no lock.
   */
  void taskBegins() {
    tasksInFlight.incrementAndGet();
  }

  /** Uncounts a task, and returns whether a release may have been waiting for this task alone. */
  boolean taskEnded() {
    return tasksInFlight.decrementAndGet() == 0 && lifecycle.isReleaseRequested();
  }

  LeaseLifecycle lifecycle() {
    return lifecycle;
  }

  SlotTask slotTask() {
    return slotTask;
  }

  void slotTask(SlotTask next) {
    slotTask = next;
  }

  boolean hasTasksInFlight() {
    return tasksInFlight.get() > 0;
  }

  @Override
  public String toString() {
    return "lease of group " + group() + ", slot " + slot() + ", epoch " + epoch();
  }
}
