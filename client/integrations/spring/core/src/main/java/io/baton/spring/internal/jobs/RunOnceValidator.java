package io.baton.spring.internal.jobs;

import io.baton.agent.job.JobRun;
import io.baton.spring.OnlyWhileActive;
import io.baton.spring.RunOnce;
import io.baton.spring.internal.AsyncMethods;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.proxy.BeanTypes;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ClassUtils;

/**
 * Fails startup if a {@link RunOnce} method could run twice, never, or succeed without its work.
 */
final class RunOnceValidator implements BeanPostProcessor, Ordered {
  private static final List<String> OTHER_GUARDS =
      List.of(
          OnlyWhileActive.class.getName(),
          "net.javacrumbs.shedlock.spring.annotation.SchedulerLock");

  private final ConfigurableListableBeanFactory beans;

  RunOnceValidator(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Map<Method, RunOnce> methods = JobMethods.ofBean(bean);
    methods.forEach((method, runOnce) -> {
      Class<?> type = BeanTypes.behindProxy(bean);
      validateSignature(method, bean, type);
      validateAnnotations(method);
      validateScheduling(method, runOnce, type);
    });
    return bean;
  }

  private static void validateSignature(Method method, Object bean, Class<?> type) {
    if (AsyncMethods.isAsynchronous(method)
        || AsyncMethods.switchesThreads(bean, method)
        || AnnotatedElementUtils.hasAnnotation(type, Async.class)) {
      throw new ConfigurationException(
          method.toString(),
          "can return before its work is done, so @RunOnce would record its success too early",
          "Make it a blocking method without @Async.");
    }
    List<Class<?>> parameters = List.of(method.getParameterTypes());
    if (!parameters.isEmpty() && !parameters.equals(List.of(JobRun.class))) {
      throw new ConfigurationException(
          method.toString(),
          "has @RunOnce, but has parameters other than its run",
          "Give it one parameter of the type JobRun, or leave it without parameters.");
    }
    int notProxied = Modifier.PRIVATE | Modifier.FINAL | Modifier.STATIC;
    if (AopUtils.isCglibProxy(bean) && (method.getModifiers() & notProxied) != 0) {
      throw new ConfigurationException(
          method.toString(),
          "is private, final or static, so @RunOnce cannot call it through the bean's proxy",
          "Remove that modifier.");
    }
  }

  private static void validateAnnotations(Method method) {
    if (JobAnnotations.schedulesOf(method).isEmpty()) {
      throw new ConfigurationException(
          method.toString(),
          "has @RunOnce, but no @Scheduled",
          "Add @Scheduled. If another scheduler calls the method, use Jobs.runOnce instead.");
    }
    MergedAnnotations annotations =
        MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    for (String guard : OTHER_GUARDS) {
      if (annotations.isPresent(guard)) {
        throw new ConfigurationException(
            method.toString(),
            "has both @RunOnce and @"
                + ClassUtils.getShortName(guard)
                + ", so a skipped call would count as a successful run",
            "Remove one of them.");
      }
    }
  }

  private void validateScheduling(Method method, RunOnce runOnce, Class<?> type) {
    String[] processors =
        beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false);
    if (processors.length == 0
        && new JobAnnotations(method, new EmbeddedValueResolver(beans))
            .read(runOnce, type)
            .isPresent()) {
      throw new ConfigurationException(
          method.toString(),
          "has @RunOnce, but would never run, because scheduling is not enabled",
          "Add @EnableScheduling to a configuration class. To disable the job, set its cron to \"-\".");
    }
    for (String processor : processors) {
      if (!beans.isTypeMatch(processor, RunOnceScheduling.class)) {
        throw new ConfigurationException(
            method.toString(),
            "has @RunOnce, but the bean " + processor + " would run it on every instance",
            "Replace that bean with @EnableScheduling and a SchedulingConfigurer.");
      }
    }
  }

  /** Orders the validation after the creation of proxies. Spring still schedules methods last. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }
}
