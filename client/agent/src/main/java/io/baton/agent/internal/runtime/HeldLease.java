package io.baton.agent.internal.runtime;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.internal.base.TaskGate;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.agent.internal.stuck.GroupWork;
import io.baton.agent.internal.stuck.WatchedLease;
import io.baton.agent.internal.stuck.WatchedWork;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The service's view of a lease: implements {@link Lease} on top of a {@link LeaseLifecycle}. */
final class HeldLease extends WatchedLease {
  private final LeaseLifecycle lifecycle;
  private final AgentClock clock;
  private final ScheduledCalls scheduledCalls;
  private final AtomicInteger tasksInFlight = new AtomicInteger();

  /** Written under the agent's lock. */
  private volatile SlotTask slotTask = SlotTask.NONE;

  /** The task that has said that it is open, or null. */
  private volatile TaskGate.@Nullable Task openedBy;

  private volatile boolean isolated;
  private volatile long progressAt = NanoTimes.DISTANT_PAST;

  /** When the lease's work was found to run on after its expiry and its interrupt. */
  private volatile long overranAtNanos = Long.MAX_VALUE;

  /** The state of the thread that {@link SlotTasks} runs for this lease. */
  enum SlotTask {
    NONE,
    RUNNING,
    RETURNED
  }

  HeldLease(
      LeaseLifecycle lifecycle,
      AgentClock clock,
      GroupWork work,
      Consumer<HeldLease> onCallsChanged) {
    super(work);
    this.lifecycle = lifecycle;
    this.clock = clock;
    this.scheduledCalls = new ScheduledCalls(() -> onCallsChanged.accept(this));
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
    var _ = WatchedWork.signal(); // the caller is about to make a fenced write
    return lifecycle.epoch();
  }

  @Override
  public void assertValid() {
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
  @Override
  public boolean hasEnded() {
    return lifecycle.hasEnded();
  }

  @Override
  public boolean isHeld() {
    onCheck();
    return isHeldNow();
  }

  /** Like {@link #isHeld}, for the agent itself, whose checks say nothing about the work. */
  boolean isHeldNow() {
    return lifecycle.isHeldAt(clock.nanos());
  }

  /** Like {@link #isValid}, for the agent itself. */
  boolean isValidNow() {
    return lifecycle.isValidAt(clock.nanos());
  }

  @Override
  public boolean isValid() {
    onCheck();
    return isValidNow();
  }

  @Override
  public Duration remaining() {
    return Duration.ofNanos(lifecycle.remainingAt(clock.nanos()));
  }

  @Override
  public boolean isReleaseRequested() {
    onCheck();
    return isEnding();
  }

  /** Like {@link #isReleaseRequested}, for the agent itself. */
  boolean isEnding() {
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
    return tasksInFlight.decrementAndGet() == 0 && (lifecycle.isReleaseRequested() || isolated);
  }

  LeaseLifecycle lifecycle() {
    return lifecycle;
  }

  ScheduledCalls scheduledCalls() {
    return scheduledCalls;
  }

  @Override
  protected void onProgress() {
    progressAt = clock.nanos();
  }

  long progressAt() {
    return progressAt;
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

  /** Returns whether the slot stops alone, and has a task that has yet to return. */
  boolean awaitsOwnTasks() {
    return slotTask == SlotTask.RUNNING || (isolated && hasTasksInFlight());
  }

  /**
   * Records that the slot's work hangs, so that no other slot may wait for it. Returns false if
   * that is known.
   */
  boolean isolate() {
    boolean first = !isolated;
    isolated = true;
    return first;
  }

  boolean isIsolated() {
    return isolated;
  }

  void onOverrun() {
    overranAtNanos = clock.nanos();
  }

  boolean hasOverrun() {
    return overranAtNanos != Long.MAX_VALUE;
  }

  @Override
  public boolean isOverdue() {
    return hasOverrun() && clock.nanos() - overranAtNanos >= lifecycle.demoteNanos();
  }

  void onOpened(TaskGate.Task task) {
    openedBy = task;
  }

  /** A task that has been interrupted is closing, and opens again if the release is withdrawn. */
  boolean isOpen() {
    TaskGate.Task task = openedBy;
    return task != null && !task.isInterrupted();
  }

  @Override
  public String toString() {
    return "lease of group " + group() + ", slot " + slot() + ", epoch " + lifecycle.epoch();
  }
}
