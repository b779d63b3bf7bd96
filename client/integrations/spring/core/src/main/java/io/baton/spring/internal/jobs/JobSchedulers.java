package io.baton.spring.internal.jobs;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.TaskSchedulerRouter;

/**
 * Finds the task scheduler that Spring would use for a {@code @Scheduled} method. Spring's router
 * cannot be used directly, because it does not expose the clock of the scheduler behind it.
 */
final class JobSchedulers extends TaskSchedulerRouter {
  private @Nullable TaskScheduler defaultScheduler;

  /** Creates the lookup. {@code registered} is a router unless a configurer has replaced it. */
  JobSchedulers(BeanFactory beans, @Nullable TaskScheduler registered) {
    setBeanFactory(beans);
    defaultScheduler = registered instanceof TaskSchedulerRouter ? null : registered;
  }

  TaskScheduler of(JobDefinition definition) {
    return definition.scheduler().isEmpty()
        ? defaultScheduler()
        : determineQualifiedScheduler(definition.scheduler());
  }

  synchronized TaskScheduler defaultScheduler() {
    if (defaultScheduler == null) {
      defaultScheduler = determineDefaultScheduler();
    }
    return defaultScheduler;
  }
}
