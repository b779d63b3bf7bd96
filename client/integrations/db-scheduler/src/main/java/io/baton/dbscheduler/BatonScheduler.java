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
import io.baton.agent.Grant;
import io.baton.agent.lock.Locks;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;

/**
 * A replacement for db-scheduler's {@code Scheduler.create} that recovers executions sooner than
 * after six missed heartbeats, where that is safe: if their node is proved dead, or if they are
 * {@linkplain #lockExecution fenced}.
 *
 * <pre>{@code
 * Scheduler scheduler = BatonScheduler.create(agent.group().locks(), dataSource, tasks).build();
 * scheduler.start();
 * }</pre>
 *
 * <p>Each node picks executions under a unique name, and holds the {@linkplain
 * Locks#tryPersistentLock persistent lock} of that name. A crash witness or a restart frees that
 * lock. The node that then acquires it passes the owner's executions to their tasks' {@code
 * DeadExecutionHandler}. A node that is merely silent keeps its executions for as long as its
 * heartbeats allow.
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
   * Locks the calling task's execution, and returns the grant with which to fence its writes. From
   * then on, another node runs the execution again as soon as this node has been silent for the
   * group's TTL. Call it only if a fence protects everything that the task does afterwards.
   *
   * <pre>{@code
   * Tasks.oneTime("invoice").execute((instance, context) -> {
   *   Grant grant = BatonScheduler.lockExecution();
   *   // fence.claim(grant), and then fence.inTransaction(grant, ...)
   * });
   * }</pre>
   *
   * <p>The lock is released when the execution has completed. Further calls return the same grant.
   *
   * @throws IllegalStateException if this thread is not running a task, if another node has taken
   *     the execution over, or if its lock stays taken for 30 s
   * @throws io.baton.agent.lock.LocksUnavailableException if no coordinator responds
   */
  public static Grant lockExecution() {
    return ExecutionLocks.lockCurrent();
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
              locks,
              Objects.requireNonNullElseGet(schedulerName, SchedulerName.Hostname::new),
              heartbeatInterval.multipliedBy(numberOfMissedHeartbeatsBeforeDead),
              System::nanoTime);
      schedulerName = name;
      CompletableFuture<PickedExecutions> picked = new CompletableFuture<>();
      CompletableFuture<DeadNodeMonitor> monitor = new CompletableFuture<>();
      schedulerListeners.add(new ExecutionLocks(locks, name.plain(), picked::join));
      startTasks.add(new MonitorStarter(monitor));
      Scheduler scheduler = super.build();
      picked.complete(createPickedExecutions());
      monitor.complete(new DeadNodeMonitor(scheduler, name, locks, picked.join()));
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
