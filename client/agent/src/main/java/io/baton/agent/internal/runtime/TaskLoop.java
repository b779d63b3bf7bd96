package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveTask;
import io.baton.agent.NotActiveException;
import io.baton.agent.internal.base.FailureText;
import io.baton.agent.internal.base.TaskGate;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.stuck.WatchedWork;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code runWhileActive}: runs a task on the calling thread under each successive lease,
 * until the agent is closed.
 */
final class TaskLoop {
  private final GroupEngine group;
  private final GroupRuntime groupRuntime;
  private final ActiveTask task;
  private final AsyncLog log;

  TaskLoop(GroupEngine group, ActiveTask task, AsyncLog log) {
    this.group = group;
    this.groupRuntime = group.runtime();
    this.task = task;
    this.log = log;
  }

  void run() throws InterruptedException {
    groupRuntime.gate().reserve(group.name());
    try {
      groupRuntime.loopTask(task);
      group.drive(group::requireSettling);
      long epoch = 0;
      HeldLease done = null;
      while (true) {
        try {
          HeldLease lease = groupRuntime.active().awaitFrom(epoch, done);
          if (lease == null) {
            return;
          }
          WatchedWork watched = lease.newWork(WatchedWork.Kind.TASK).begin();
          try (watched) {
            done = runUnder(lease) ? lease : null;
            epoch = lease.epoch();
          }
        } catch (OutOfMemoryError e) {
          InternalErrors.pause();
        }
      }
    } finally {
      groupRuntime.loopTask(null);
      groupRuntime.gate().unreserve();
    }
  }

  /**
   * Runs the task once. Returns false if the task may have to run again under the same lease: a
   * lease that is past its deadline may still be confirmed, and a release request may be withdrawn.
   */
  private boolean runUnder(HeldLease lease) throws InterruptedException {
    TaskGate.Task entered = groupRuntime.gate().enter(lease, true);
    if (entered == null) {
      return false;
    }
    Throwable thrown = null;
    try {
      group.runTask(task, lease, entered);
    } catch (Throwable e) {
      thrown = e;
    }
    boolean lost = groupRuntime.gate().exit(entered);
    if (!lost) {
      onTaskFinished(lease, thrown);
    } else if (thrown != null && isFailure(thrown)) {
      log.warn(lease + ": the task failed after the lease had ended", thrown);
    }
    return !lost;
  }

  /**
   * Returns whether the exception is a failure. An interrupt and a {@link NotActiveException} are
   * the expected ways for a task to stop.
   */
  static boolean isFailure(Throwable thrown) {
    return !(thrown instanceof InterruptedException) && !(thrown instanceof NotActiveException);
  }

  /**
   * Handles a task that finished by itself. The lease is released first, because the other steps
   * may be slow.
   */
  private void onTaskFinished(HeldLease lease, @Nullable Throwable thrown)
      throws InterruptedException {
    boolean interrupted = thrown instanceof InterruptedException;
    boolean failed = thrown != null && isFailure(thrown);
    String detail = resign(lease, failed, thrown);
    if (thrown != null && failed) {
      log.warn(lease + ": the task failed; releasing the lease: " + detail, thrown);
    }
    if (interrupted) {
      throw new InterruptedException("interrupted while active in group " + lease.group());
    }
  }

  /**
   * Waits for memory if necessary, because the lease would otherwise be renewed without its task.
   */
  private String resign(HeldLease lease, boolean failed, @Nullable Throwable thrown) {
    while (true) {
      try {
        String detail = thrown == null ? "" : FailureText.of(thrown);
        group.drive((core, now) -> {
          if (lease.hasEnded()) {
            return; // Its epoch may have started again.
          } else if (thrown == null) {
            core.onTaskReturned(now, lease.lifecycle());
          } else {
            core.resign(now, group.name(), lease.epoch(), failed, detail);
          }
        });
        return detail;
      } catch (OutOfMemoryError e) {
        InternalErrors.pause();
      }
    }
  }
}
