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
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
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

  Set<String> owners() {
    return all().stream()
        .map(row -> row.pickedBy)
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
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
    try (Connection connection = database.getConnection();
        PreparedStatement update =
            connection.prepareStatement(
                "update " + tableName + " set picked_by = ? where picked_by = ?")) {
      update.setString(1, newOwner);
      update.setString(2, owner);
      update.executeUpdate();
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
    } catch (SQLException e) {
      throw new IllegalStateException(
          "failed to update picked_by for the executions of " + owner, e);
    }
  }

  /**
   * Passes the owner's executions to their tasks' dead execution handlers. Rows are versioned, so
   * if two nodes do this concurrently, only one of them changes a row.
   *
   * @return true if no handler failed
   */
  boolean handleDeadExecutionsOf(String owner) {
    boolean all = true;
    for (Execution row : all()) {
      if (owner.equals(row.pickedBy)) {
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
