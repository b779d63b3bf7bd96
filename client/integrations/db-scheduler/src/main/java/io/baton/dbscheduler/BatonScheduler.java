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
 * Stands in for {@code Scheduler.create}. Each node works under a name whose lock it holds. Another
 * node that gets this lock knows it to be dead, and hands its executions to their tasks' {@code
 * DeadExecutionHandler}: after the group's TTL, not after six missed heartbeats.
 *
 * <p>All nodes of one table have to be members of one group. A node that has no lock, since it
 * stops or coordinators are away, works on under its plain name, and only heartbeats speak for it.
 */
public final class BatonScheduler {
  private BatonScheduler() {}

  /** With the locks of {@link io.baton.agent.Agent#locks}. */
  public static SchedulerBuilder create(Locks locks, DataSource database, Task<?>... tasks) {
    return create(locks, database, List.of(tasks));
  }

  /** The same for a list. */
  public static SchedulerBuilder create(Locks locks, DataSource database, List<Task<?>> tasks) {
    return new Builder(locks, database, tasks);
  }

  /** Only a subclass learns which table and serializer the service has chosen. */
  private static final class Builder extends SchedulerBuilder {
    private final Locks locks;

    Builder(Locks locks, DataSource database, List<Task<?>> tasks) {
      super(database, tasks);
      this.locks = locks;
    }

    @Override
    public Scheduler build() {
      if (schedulerName instanceof NodeName) {
        throw new IllegalStateException("a builder makes one scheduler");
      }
      NodeName name =
          new NodeName(
              locks, Objects.requireNonNullElseGet(schedulerName, SchedulerName.Hostname::new));
      schedulerName = name;
      CompletableFuture<DeadNodeMonitor> lookout = new CompletableFuture<>();
      startTasks.add(new Start(lookout));
      Scheduler scheduler = super.build();
      lookout.complete(new DeadNodeMonitor(scheduler, name, locks, picked()));
      return scheduler;
    }

    private PickedExecutions picked() {
      SchedulerListeners listeners = new SchedulerListeners(schedulerListeners);
      // Without listeners: the scheduler tells them of unknown tasks already.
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

  private record Start(CompletableFuture<DeadNodeMonitor> lookout) implements OnStartup {
    @Override
    public void onStartup(SchedulerClient client, Clock clock) {
      lookout.join().start();
    }
  }
}
