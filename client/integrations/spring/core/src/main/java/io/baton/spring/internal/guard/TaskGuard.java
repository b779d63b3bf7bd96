package io.baton.spring.internal.guard;

import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.LeaseGuard;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;

/** Runs the tasks of a {@link GuardingTaskRegistrar} only while the instance is active. */
public final class TaskGuard {
  private final ConfiguredGroups groups;
  private final GuardedMethods methods;
  private final boolean allScheduled;
  private final LeaseGuard guard;
  private final SkippedCalls skippedCalls;
  private final AtomicInteger tasks = new AtomicInteger();
  private volatile boolean guardsConfiguredTask;

  /**
   * Creates the guard.
   *
   * @param allScheduled the value of {@code baton.while-active.scheduled}
   */
  public TaskGuard(
      ConfiguredGroups groups, boolean allScheduled, LeaseGuard guard, SkippedCalls skippedCalls) {
    this.groups = groups;
    this.methods = new GuardedMethods(() -> groups, allScheduled);
    this.allScheduled = allScheduled;
    this.guard = guard;
    this.skippedCalls = skippedCalls;
  }

  boolean guards(Method method) {
    return methods.isGuarded(method);
  }

  /** Returns whether a task of a {@code SchedulingConfigurer} is guarded for the group. */
  public boolean guards(String group) {
    return guardsConfiguredTask && group.equals(groups.defaultGroup().group());
  }

  /**
   * Returns the guarded form of a task, or nothing if it runs on every instance.
   *
   * @param method the task's {@code @Scheduled} method, or null for a configurer's task
   * @param once whether the task must not begin a second time
   */
  Optional<GuardedTask> guard(Runnable task, @Nullable Method method, boolean once) {
    if (method == null ? !allScheduled : !guards(method)) {
      return Optional.empty();
    }
    if (method != null) {
      String group = groups.named(GuardedMethods.groupNameOf(method), method).group();
      return Optional.of(new GuardedTask(task, SkippedCalls.GuardedMethod.of(group, method), once));
    }
    guardsConfiguredTask = true;
    // The name is a meter's tag, so it leaves out the address of a lambda or an object.
    String stable = task.toString().replaceFirst("(\\$\\$Lambda|@).*", "");
    String name = stable.substring(stable.lastIndexOf('.') + 1);
    return Optional.of(
        new GuardedTask(
            task, new SkippedCalls.GuardedMethod(groups.defaultGroup().group(), name), once));
  }

  /** A task that is skipped on a passive instance. */
  final class GuardedTask implements SchedulingAwareRunnable {
    private final Runnable task;
    private final SkippedCalls.GuardedMethod name;
    private final boolean once;
    private final AtomicBoolean begun = new AtomicBoolean();

    /** Tells apart the lambdas of one class, which have the same name. */
    private final int number = tasks.incrementAndGet();

    private GuardedTask(Runnable task, SkippedCalls.GuardedMethod name, boolean once) {
      this.task = task;
      this.name = name;
      this.once = once;
    }

    @Override
    public void run() {
      // A task that runs once could never end its failure with a success.
      String scheduled = once ? null : name.name() + "#" + number;
      if (!guard.runIfActive(name.group(), scheduled, lease -> runUnlessDone())) {
        skippedCalls.record(name, "this instance is not active");
      }
    }

    /** A scheduler with virtual threads plans the next call before this one has begun. */
    private void runUnlessDone() {
      if (!begun.getAndSet(true) || !once) {
        task.run();
      }
    }

    boolean hasBegun() {
      return begun.get();
    }

    @Override
    public @Nullable String getQualifier() {
      return task instanceof SchedulingAwareRunnable aware ? aware.getQualifier() : null;
    }

    @Override
    public String toString() {
      return task.toString();
    }
  }
}
