package io.baton.spring.internal.jobs;

import io.baton.spring.OnlyWhileActive;
import io.baton.spring.RunOnce;
import io.baton.spring.internal.AsyncMethods;
import io.baton.spring.internal.ConfigurationException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Fails startup if a {@link RunOnce} method could run twice, or succeed without doing its work. */
final class RunOnceValidator implements BeanPostProcessor, Ordered {
  private static final Logger LOG = LoggerFactory.getLogger(RunOnceValidator.class);
  private static final List<String> OTHER_GUARDS =
      List.of(
          OnlyWhileActive.class.getName(),
          "net.javacrumbs.shedlock.spring.annotation.SchedulerLock");

  private final ListableBeanFactory beans;
  private final Set<Class<?>> validated = ConcurrentHashMap.newKeySet();

  RunOnceValidator(ListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    if (!validated.contains(type) && AnnotationUtils.isCandidateClass(type, RunOnce.class)) {
      ReflectionUtils.MethodFilter annotated =
          method -> AnnotatedElementUtils.hasAnnotation(method, RunOnce.class);
      for (Method method : MethodIntrospector.selectMethods(type, annotated)) {
        validateSignature(method, bean, type);
        validateAnnotations(method);
        validateScheduling(method);
      }
      validated.add(type);
    }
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
    if (method.getParameterCount() > 0 || method.getReturnType() != void.class) {
      throw new ConfigurationException(
          method.toString(),
          "has @RunOnce, but has parameters or a result",
          "Make it a void method without parameters. CurrentGrant.run() returns the due time.");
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

  private void validateScheduling(Method method) {
    String[] processors =
        beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false);
    if (processors.length == 0) {
      // This is not an error, because applications turn scheduling off in some profiles.
      LOG.warn("{} has @RunOnce, but will not run here without @EnableScheduling", method);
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
