package io.baton.spring.internal.guard;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TriggerTask;
import org.springframework.scheduling.support.CronTrigger;

/**
 * Applies {@code baton.while-active.scheduled} to the tasks that a {@code SchedulingConfigurer}
 * registers. The tasks of {@code @Scheduled} methods are left alone, because their bean's proxy
 * guards them, possibly for another group.
 */
public final class GuardingTaskRegistrar extends ScheduledTaskRegistrar {
  /** Makes a task run only while the instance is active. */
  public interface TaskGuard {
    /** Returns the guarded task, or the same task if it needs no guard. */
    Runnable guard(Runnable task);
  }

  private final ThreadLocal<Boolean> annotated = ThreadLocal.withInitial(() -> false);

  /** A task that arrives before the scheduler is known is scheduled a second time. */
  private final Set<Task> seen =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private volatile @Nullable ObjectProvider<TaskGuard> guard;

  /** Sets the guard, which is looked up at its first use. */
  public void setGuard(ObjectProvider<TaskGuard> provider) {
    guard = provider;
  }

  /** Runs the registration of a {@code @Scheduled} method. */
  public void registerAnnotated(Runnable registration) {
    annotated.set(true);
    try {
      registration.run();
    } finally {
      annotated.remove();
    }
  }

  @Override
  public @Nullable ScheduledTask scheduleTriggerTask(TriggerTask task) {
    return super.scheduleTriggerTask(guarded(task, run -> new TriggerTask(run, task.getTrigger())));
  }

  @Override
  public @Nullable ScheduledTask scheduleCronTask(CronTask task) {
    return super.scheduleCronTask(
        guarded(task, run -> new CronTask(run, (CronTrigger) task.getTrigger())));
  }

  @Override
  public @Nullable ScheduledTask scheduleFixedRateTask(FixedRateTask task) {
    return super.scheduleFixedRateTask(
        guarded(
            task,
            run ->
                new FixedRateTask(
                    run, task.getIntervalDuration(), task.getInitialDelayDuration())));
  }

  @Override
  public @Nullable ScheduledTask scheduleFixedDelayTask(FixedDelayTask task) {
    return super.scheduleFixedDelayTask(
        guarded(
            task,
            run ->
                new FixedDelayTask(
                    run, task.getIntervalDuration(), task.getInitialDelayDuration())));
  }

  @Override
  public @Nullable ScheduledTask scheduleOneTimeTask(OneTimeTask task) {
    return super.scheduleOneTimeTask(
        guarded(task, run -> new OneTimeTask(run, task.getInitialDelayDuration())));
  }

  private <T extends Task> T guarded(T task, Function<Runnable, T> copy) {
    ObjectProvider<TaskGuard> provider = guard;
    TaskGuard found =
        provider == null || annotated.get() || seen.contains(task)
            ? null
            : provider.getIfAvailable();
    Runnable runnable = found == null ? task.getRunnable() : found.guard(task.getRunnable());
    T result = runnable.equals(task.getRunnable()) ? task : copy.apply(runnable);
    seen.add(result);
    return result;
  }
}
