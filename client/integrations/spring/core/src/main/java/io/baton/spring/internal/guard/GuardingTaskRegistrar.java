package io.baton.spring.internal.guard;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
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
 * Guards the scheduled tasks for which a proxy is not enough: those of a {@code
 * SchedulingConfigurer}, those of private methods, and one-time tasks. A one-time task would be
 * lost if it were skipped, and no instance is active during its startup, so it is repeated until it
 * runs.
 */
public final class GuardingTaskRegistrar extends ScheduledTaskRegistrar {
  /** Marks a processor of {@code @Scheduled} that registers its tasks with this class. */
  public interface Owner {}

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** The {@code @Scheduled} method whose tasks the current thread is registering. */
  private static final ThreadLocal<@Nullable Method> ANNOTATED = new ThreadLocal<>();

  /** A task that arrives before the scheduler is known is scheduled a second time. */
  private final Set<Task> seen =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private volatile @Nullable ObjectProvider<TaskGuard> guard;

  /** Sets the guard, which is looked up at its first use. */
  public void setGuard(ObjectProvider<TaskGuard> provider) {
    guard = provider;
  }

  /**
   * Runs the registration of a {@code @Scheduled} method.
   *
   * @param registration receives the object to call, which for a private method cannot be a proxy
   */
  public void registerAnnotated(
      Method method, Object bean, Object target, Consumer<Object> registration) {
    boolean direct =
        Modifier.isPrivate(method.getModifiers())
            && guard().filter(each -> each.guards(method)).isPresent();
    Method outer = ANNOTATED.get(); // Looking up a scheduler can create another bean.
    ANNOTATED.set(method);
    try {
      registration.accept(direct ? target : bean);
    } finally {
      ANNOTATED.set(outer);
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
    TaskGuard.GuardedTask guarded = guard(task, true).orElse(null);
    if (guarded == null) {
      seen.add(task);
      return super.scheduleOneTimeTask(task);
    }
    TriggerTask repeated =
        new TriggerTask(
            guarded,
            context ->
                guarded.hasBegun()
                    ? null
                    : context
                        .getClock()
                        .instant()
                        .plus(
                            context.lastScheduledExecution() == null
                                ? task.getInitialDelayDuration()
                                : RETRY_INTERVAL));
    seen.add(repeated);
    return super.scheduleTriggerTask(repeated);
  }

  private <T extends Task> T guarded(T task, Function<Runnable, T> copy) {
    Method method = ANNOTATED.get();
    boolean proxied = method != null && !Modifier.isPrivate(method.getModifiers());
    T result = proxied ? task : guard(task, false).map(copy).orElse(task);
    seen.add(result);
    return result;
  }

  private Optional<TaskGuard.GuardedTask> guard(Task task, boolean once) {
    Method method = ANNOTATED.get();
    return seen.contains(task)
        ? Optional.empty()
        : guard().flatMap(each -> each.guard(task.getRunnable(), method, once));
  }

  private Optional<TaskGuard> guard() {
    return Optional.ofNullable(guard).map(ObjectProvider::getIfAvailable);
  }
}
