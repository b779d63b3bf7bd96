package io.baton.dbscheduler;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.kagkarlsson.scheduler.CurrentlyExecuting;
import com.github.kagkarlsson.scheduler.event.AbstractSchedulerListener;
import com.github.kagkarlsson.scheduler.task.Execution;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.Locks;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives a fenced execution a lock of its own. Every attempt of a task instance takes the same lock,
 * so its epoch supersedes that of the attempt before. db-scheduler calls this listener on the
 * execution's thread, and reports the completion only after it has updated the row.
 */
final class ExecutionLocks extends AbstractSchedulerListener {
  /** The node that has recovered the execution may still hold its lock for a moment. */
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(30);

  private static final int MAX_READABLE_CHARS = 255;
  private static final ThreadLocal<Running> CURRENT = new ThreadLocal<>();

  private final Locks locks;
  private final String node;
  private final Supplier<PickedExecutions> picked;

  ExecutionLocks(Locks locks, String node, Supplier<PickedExecutions> picked) {
    this.locks = locks;
    this.node = node;
    this.picked = picked;
  }

  /** Returns the name of an execution's lock. Fences store it, so its format must not change. */
  static String nameOf(String tableName, Execution execution) {
    String name = tableName + "/" + execution.getTaskName() + "/" + execution.getId();
    return name.length() <= MAX_READABLE_CHARS && name.chars().allMatch(c -> c >= ' ' && c <= '~')
        ? name
        : "db-scheduler/" + UUID.nameUUIDFromBytes(name.getBytes(UTF_8));
  }

  /** See {@link BatonScheduler#lockExecution}. */
  static HeldLock lockCurrent() {
    Running running = CURRENT.get();
    if (running == null) {
      throw new IllegalStateException(
          "lockExecution must be called by a task of a BatonScheduler, on the task's own thread");
    }
    return running.lock();
  }

  @Override
  public void onExecutionStart(CurrentlyExecuting executing) {
    CURRENT.set(new Running(executing.getExecution()));
  }

  @Override
  public void onExecutionComplete(ExecutionComplete completion) {
    Running running = CURRENT.get();
    CURRENT.remove();
    if (running != null && running.held != null) {
      running.held.close();
    }
  }

  private final class Running {
    private final Execution execution;
    private @Nullable HeldLock held;
    private boolean marked;

    Running(Execution execution) {
      this.execution = execution;
    }

    /** The row is checked under the lock, so a superseded attempt never uses a newer epoch. */
    HeldLock lock() {
      HeldLock lock = held != null ? held : acquire(nameOf(picked.get().tableName(), execution));
      held = lock;
      marked = marked || picked.get().markFenced(execution, node);
      if (!marked) {
        throw new IllegalStateException("another node has taken over " + execution.taskInstance);
      }
      return lock;
    }

    private HeldLock acquire(String name) {
      try {
        return locks
            .acquire(LockRequest.of(name).waitTimeout(WAIT_TIMEOUT))
            .orElseThrow(() ->
                new IllegalStateException(
                    "cannot take lock " + name + ": it is taken, or this member is drained"));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while waiting for lock " + name, e);
      }
    }
  }
}
