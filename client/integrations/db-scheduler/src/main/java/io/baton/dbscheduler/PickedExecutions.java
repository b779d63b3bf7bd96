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

/** The rows that some node has picked, and what becomes of those of a dead one. */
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

  /** Each has a heartbeat before tomorrow, and that column has an index. */
  private List<Execution> all() {
    return table.getDeadExecutions(clock.now().plus(Duration.ofDays(1)));
  }

  /** Their versions stay, so whoever runs them notices nothing. */
  void rename(String owner, String to) {
    try (Connection connection = database.getConnection();
        PreparedStatement update =
            connection.prepareStatement(
                "update " + tableName + " set picked_by = ? where picked_by = ?")) {
      update.setString(1, to);
      update.setString(2, owner);
      update.executeUpdate();
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
    } catch (SQLException e) {
      throw new IllegalStateException("the executions of " + owner + " keep that name", e);
    }
  }

  /**
   * A row has a version, so of two that find it dead only one changes it.
   *
   * @return whether no handler has failed
   */
  boolean buryThoseOf(String owner) {
    boolean all = true;
    for (Execution row : all()) {
      if (owner.equals(row.pickedBy)) {
        try {
          tasks.resolve(row).ifPresent(task -> bury(row, (Task<?>) task));
        } catch (RuntimeException e) {
          LOG.warn("{} is dead, and could not be handed to its task; that is tried again", row, e);
          all = false;
        }
      }
    }
    return all;
  }

  private <T> void bury(Execution row, Task<T> task) {
    Instant now = clock.now();
    listeners.onSchedulerEvent(SchedulerEventType.DEAD_EXECUTION);
    listeners.onExecutionDead(row);
    task.getDeadExecutionHandler()
        .deadExecution(
            ExecutionComplete.failure(row, now, now, null),
            new ExecutionOperations<>(table, listeners, row));
  }
}
