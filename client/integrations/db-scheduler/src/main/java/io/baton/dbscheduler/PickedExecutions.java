package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.Clock;
import com.github.kagkarlsson.scheduler.TaskRepository;
import com.github.kagkarlsson.scheduler.TaskResolver;
import com.github.kagkarlsson.scheduler.event.SchedulerListener.SchedulerEventType;
import com.github.kagkarlsson.scheduler.event.SchedulerListeners;
import com.github.kagkarlsson.scheduler.task.Execution;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.ExecutionOperations;
import com.github.kagkarlsson.scheduler.task.Task;
import io.baton.agent.runtime.BackgroundLog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the executions that nodes have picked, and passes those of a dead node to their handlers.
 */
record PickedExecutions(
    TaskRepository table,
    TaskResolver tasks,
    SchedulerListeners listeners,
    Clock clock,
    DataSource database,
    String tableName) {
  private static final Logger LOG = LoggerFactory.getLogger(PickedExecutions.class);

  /** Ends the owner's name of an execution that holds a lock of its own. */
  private static final String FENCED = "@fenced";

  /**
   * A lock that shows picked executions to be alive.
   *
   * @param attempt tells apart the attempts of a fenced execution, which share their lock
   */
  record Watched(String lockName, long attempt) {}

  Set<Watched> watched() {
    Set<Watched> watched = new HashSet<>();
    for (Execution row : all()) {
      String lockName = lockOf(row);
      if (lockName != null) {
        watched.add(new Watched(lockName, lockName.equals(row.pickedBy) ? 0 : row.version));
      }
    }
    return watched;
  }

  /**
   * Returns the lock that shows an execution to be alive: its own if it is fenced, or else that of
   * its node. Returns null if only heartbeats do.
   */
  private @Nullable String lockOf(Execution row) {
    String owner = Objects.requireNonNullElse(row.pickedBy, "");
    if (owner.endsWith(FENCED)) {
      return ExecutionLocks.nameOf(tableName, row);
    }
    return NodeName.isLockName(owner) ? owner : null;
  }

  /**
   * Returns all picked executions. Every one of them has a heartbeat before tomorrow, and the
   * heartbeat column is indexed.
   */
  private List<Execution> all() {
    return table.getDeadExecutions(clock.now().plus(Duration.ofDays(1)));
  }

  /**
   * Changes the owner of executions. The row versions are unchanged, so the node that runs them is
   * not affected.
   */
  void rename(String owner, String newOwner) {
    var _ = setOwner(newOwner, "picked_by = ?", owner);
  }

  /** Records that an execution holds its own lock. Returns false if it has been taken over. */
  boolean markFenced(Execution row, String node) {
    String isThisPick = "task_name = ? and task_instance = ? and version = ?";
    return setOwner(node + FENCED, isThisPick, row.getTaskName(), row.getId(), row.version) > 0;
  }

  private int setOwner(String owner, String condition, Object... values) {
    try (Connection connection = database.getConnection();
        PreparedStatement update =
            connection.prepareStatement(
                "update " + tableName + " set picked_by = ? where " + condition)) {
      update.setString(1, owner);
      for (int i = 0; i < values.length; i++) {
        update.setObject(i + 2, values[i]);
      }
      int rows = update.executeUpdate();
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
      return rows;
    } catch (SQLException e) {
      throw new IllegalStateException("failed to set picked_by to " + owner, e);
    }
  }

  /**
   * Passes the executions under a lock to their tasks' dead execution handlers. The caller holds
   * the lock. Rows are versioned, so a handler cannot change an execution that has completed
   * meanwhile.
   *
   * @return true if no handler failed
   */
  boolean handleDeadExecutionsUnder(String lockName) {
    boolean all = true;
    for (Execution row : all()) {
      if (lockName.equals(lockOf(row))) {
        BackgroundLog.submit(() -> LOG.info("lock {} is free; treating {} as dead", lockName, row));
        try {
          tasks.resolve(row).ifPresent(task -> handleDeadExecution(row, (Task<?>) task));
        } catch (RuntimeException e) {
          BackgroundLog.submit(
              () -> LOG.warn("failed to handle dead execution {}; will retry", row, e));
          all = false;
        }
      }
    }
    return all;
  }

  private <T> void handleDeadExecution(Execution row, Task<T> task) {
    Instant now = clock.now();
    listeners.onSchedulerEvent(SchedulerEventType.DEAD_EXECUTION);
    listeners.onExecutionDead(row);
    task.getDeadExecutionHandler()
        .deadExecution(
            ExecutionComplete.failure(row, now, now, null),
            new ExecutionOperations<>(table, listeners, row));
  }
}
