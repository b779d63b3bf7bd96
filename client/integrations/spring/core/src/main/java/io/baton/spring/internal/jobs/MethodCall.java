package io.baton.spring.internal.jobs;

import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ReflectionUtils;

/**
 * Calls a job's method through its bean, with the run if the method takes one. The call is observed
 * like that of any {@code @Scheduled} method, so it has the same metrics and traces.
 */
final class MethodCall implements JobTask {
  private static final DefaultScheduledTaskObservationConvention CONVENTION =
      new DefaultScheduledTaskObservationConvention();

  private final Object bean;
  private final Method method;
  private final Supplier<@Nullable ObservationRegistry> observations;

  MethodCall(Object bean, Method method, Supplier<@Nullable ObservationRegistry> observations) {
    this.bean = bean;
    this.method = AopUtils.selectInvocableMethod(method, bean.getClass());
    this.observations = observations;
    ReflectionUtils.makeAccessible(this.method);
  }

  @Override
  public void run(JobRun run) throws Exception {
    ScheduledTaskObservationContext context = new ScheduledTaskObservationContext(bean, method);
    ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION
        .observation(null, CONVENTION, () -> context, observations.get())
        .observeChecked(() -> {
          invoke(method.getParameterCount() == 0 ? new Object[0] : new Object[] {run});
          context.setComplete(true);
        });
  }

  private void invoke(Object[] arguments) throws Exception {
    try {
      method.invoke(bean, arguments);
    } catch (InvocationTargetException e) {
      ReflectionUtils.rethrowException(e.getTargetException());
    }
  }
}
