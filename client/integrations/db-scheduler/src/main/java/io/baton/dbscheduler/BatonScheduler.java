package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.Clock;
import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.TaskResolver;
import com.github.kagkarlsson.scheduler.event.SchedulerListeners;
import com.github.kagkarlsson.scheduler.jdbc.AutodetectJdbcCustomization;
import com.github.kagkarlsson.scheduler.jdbc.JdbcTaskRepository;
import com.github.kagkarlsson.scheduler.task.OnStartup;
import com.github.kagkarlsson.scheduler.task.Task;
import io.baton.agent.lock.Locks;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;

/**
 * A replacement for db-scheduler's {@code Scheduler.create} that detects dead nodes after the
 * group's TTL instead of after six missed heartbeats.
 *
 * <pre>{@code
 * Scheduler scheduler = BatonScheduler.create(agent.group().locks(), dataSource, tasks).build();
 * scheduler.start();
 * }</pre>
 *
 * <p>Each node picks executions under a unique name, and holds the Baton lock of that name. If
 * another node acquires the lock, it treats the owner as dead and passes the owner's executions to
 * their tasks' {@code DeadExecutionHandler}.
 *
 * <p>All nodes that share a table must be members of the same group. A node that has no lock,
 * because it is stopping or the coordinators are unreachable, keeps working under its plain name.
 * Only db-scheduler's heartbeats can then detect its failure.
 */
public final class BatonScheduler {
  private BatonScheduler() {}

  /**
   * Returns a db-scheduler builder, which can build one scheduler.
   *
   * @param locks the group's locks, from {@link io.baton.agent.GroupHandle#locks}
   * @param database the database that has db-scheduler's table
   * @param tasks the tasks that the scheduler can execute
   */
  public static SchedulerBuilder create(Locks locks, DataSource database, Task<?>... tasks) {
    return create(locks, database, List.of(tasks));
  }

  /**
   * Returns a db-scheduler builder for a list of tasks. The builder can build one scheduler.
   *
   * @param locks the group's locks, from {@link io.baton.agent.GroupHandle#locks}
   * @param database the database that has db-scheduler's table
   * @param tasks the tasks that the scheduler can execute
   */
  public static SchedulerBuilder create(Locks locks, DataSource database, List<Task<?>> tasks) {
    return new Builder(locks, database, tasks);
  }

  /**
   * Extends db-scheduler's builder, because only a subclass can read the table name and the
   * serializer that the service has configured.
   */
  private static final class Builder extends SchedulerBuilder {
    private final Locks locks;

    Builder(Locks locks, DataSource database, List<Task<?>> tasks) {
      super(database, tasks);
      this.locks = locks;
    }

    @Override
    public Scheduler build() {
      if (schedulerName instanceof NodeName) {
        throw new IllegalStateException(
            "this builder has already built a scheduler; create a new builder");
      }
      NodeName name =
          new NodeName(
              locks, Objects.requireNonNullElseGet(schedulerName, SchedulerName.Hostname::new));
      schedulerName = name;
      CompletableFuture<DeadNodeMonitor> monitor = new CompletableFuture<>();
      startTasks.add(new MonitorStarter(monitor));
      Scheduler scheduler = super.build();
      monitor.complete(new DeadNodeMonitor(scheduler, name, locks, createPickedExecutions()));
      return scheduler;
    }

    private PickedExecutions createPickedExecutions() {
      SchedulerListeners listeners = new SchedulerListeners(schedulerListeners);
      // Pass no listeners, because the scheduler already notifies them of unknown tasks.
      TaskResolver tasks = new TaskResolver(new SchedulerListeners(), clock, knownTasks);
      JdbcTaskRepository table =
          new JdbcTaskRepository(
              dataSource,
              true,
              Objects.requireNonNullElseGet(
                  jdbcCustomization,
                  () -> new AutodetectJdbcCustomization(dataSource, alwaysPersistTimestampInUTC)),
              tableName,
              tasks,
              schedulerName,
              serializer,
              enablePriority,
              clock);
      return new PickedExecutions(table, tasks, listeners, clock, dataSource, tableName);
    }
  }

  private record MonitorStarter(CompletableFuture<DeadNodeMonitor> monitor) implements OnStartup {
    @Override
    public void onStartup(SchedulerClient client, Clock clock) {
      monitor.join().start();
    }
  }
}
