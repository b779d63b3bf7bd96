package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveTask;
import io.baton.agent.NotActiveException;
import io.baton.agent.internal.base.FailureText;
import io.baton.agent.internal.base.TaskGate;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.stuck.WatchedWork;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code runPerSlot}: runs a task on a thread of its own for each lease of a group. The
 * core does not stop a lease until its thread has reported its end. Thread-safe.
 */
record SlotTasks(GroupEngine group, ActiveTask task, AsyncLog log) {
  /** The polling interval while a lease admits no work, but may do so again. */
  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Starts the lease's thread, unless it has had one. Called under the agent's lock. */
  void start(HeldLease lease) {
    if (lease.slotTask() == HeldLease.SlotTask.NONE) {
      group.defer(() -> startThread(lease));
      lease.slotTask(HeldLease.SlotTask.RUNNING);
    }
  }

  private void startThread(HeldLease lease) {
    try {
      Thread thread = new Thread(() -> run(lease), "baton-" + group.name() + "-" + lease.slot());
      thread.setDaemon(true);
      thread.start();
    } catch (RuntimeException | Error e) {
      finish(lease, e);
    }
  }

  private void run(HeldLease lease) {
    Throwable thrown;
    try (WatchedWork watched = lease.newWork(WatchedWork.Kind.TASK)) {
      watched.begin();
      thrown = runUntilEnded(lease);
    } catch (Throwable e) {
      thrown = e;
    }
    finish(lease, thrown);
  }

  /**
   * Returns the task's last exception, or null. The task runs again if the release that has stopped
   * it is withdrawn.
   */
  private @Nullable Throwable runUntilEnded(HeldLease lease) {
    TaskGate gate = group.runtime().gate();
    Throwable thrown = null;
    while (!lease.hasEnded()) {
      TaskGate.Task entered = admitsWork(lease) ? gate.enter(lease, true) : null;
      if (entered != null) {
        thrown = runOnce(lease, entered);
        if (!gate.exit(entered) && admitsWork(lease)) {
          break;
        }
        if (thrown != null && TaskLoop.isFailure(thrown)) {
          log.warn(lease + ": the task failed after it was asked to stop", thrown);
        }
      }
      if (!lease.hasEnded()) {
        LockSupport.parkNanos(RECHECK_NANOS);
      }
    }
    return thrown;
  }

  private boolean admitsWork(HeldLease lease) {
    return lease.isValid()
        && !lease.isReleaseRequested()
        && group.runtime().settings().ownershipCondition().getAsBoolean();
  }

  private @Nullable Throwable runOnce(HeldLease lease, TaskGate.Task entered) {
    try {
      group.runTask(task, lease, entered);
      return null;
    } catch (Throwable e) {
      return e;
    }
  }

  /** Waits for memory if necessary, because the lease would otherwise never stop. */
  private void finish(HeldLease lease, @Nullable Throwable thrown) {
    while (true) {
      try {
        if (!lease.hasEnded()) {
          giveUp(lease, thrown);
        }
        group.submitCallbackResult((core, now) -> {
          lease.slotTask(HeldLease.SlotTask.RETURNED);
          core.onTasksReturned(now, group.name());
        });
        return;
      } catch (OutOfMemoryError e) {
        InternalErrors.pause();
      }
    }
  }

  private void giveUp(HeldLease lease, @Nullable Throwable thrown) {
    String detail =
        thrown == null ? "the task returned before it was asked to stop" : FailureText.of(thrown);
    if (thrown instanceof NotActiveException) {
      group.submitCallbackResult(
          (core, now) -> core.resign(now, group.name(), lease.epoch(), false, detail));
      return;
    }
    group.submitCallbackResult((core, now) -> core.failSlot(now, lease.lifecycle(), detail));
    if (thrown != null) {
      log.warn(lease + ": the task failed; releasing the slot: " + detail, thrown);
    }
  }
}
