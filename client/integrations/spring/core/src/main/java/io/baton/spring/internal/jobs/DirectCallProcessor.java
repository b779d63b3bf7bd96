package io.baton.spring.internal.jobs;

import io.baton.agent.job.Job;
import io.baton.spring.RunOnce;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.proxy.ProxyObstacles;
import io.baton.spring.internal.proxy.SelfCalls;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.MethodClassKey;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * Puts a {@link DirectCall} around each {@link RunOnce} method, outside its transaction. Earlier
 * releases needed no proxy, so a bean gets one only if that cannot break it. Calls that cannot be
 * intercepted are reported at startup.
 */
public final class DirectCallProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {
  private static final Logger LOG = LoggerFactory.getLogger(DirectCallProcessor.class);

  private final ConfigurableListableBeanFactory beans;
  private final Map<MethodClassKey, DirectCall> guards = new ConcurrentHashMap<>();
  private final Set<String> injectedEarly = ConcurrentHashMap.newKeySet();

  DirectCallProcessor(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    MethodInterceptor advice = this::invoke;
    advisor =
        new DefaultPointcutAdvisor(
            new AnnotationMatchingPointcut(null, RunOnce.class, true), advice);
    setBeforeExistingAdvisors(true);
    setProxyTargetClass(true);
    setOrder(LOWEST_PRECEDENCE);
  }

  private @Nullable Object invoke(MethodInvocation call) throws Throwable {
    Class<?> type = userClass(Objects.requireNonNull(call.getThis()));
    DirectCall guard =
        guards.get(
            new MethodClassKey(AopUtils.getMostSpecificMethod(call.getMethod(), type), type));
    return guard == null ? call.proceed() : guard.invoke(call);
  }

  private static Class<?> userClass(Object bean) {
    return ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
  }

  /** Generates the proxy class ahead of time, if the bean will get a proxy. */
  @Override
  public Class<?> determineBeanType(Class<?> type, String name) {
    Class<?> own = ClassUtils.getUserClass(type);
    return jobMethods(own).isEmpty() || ProxyObstacles.find(own).isPresent()
        ? type
        : super.determineBeanType(type, name);
  }

  @Override
  public Object getEarlyBeanReference(Object bean, String name) {
    injectedEarly.add(name);
    return bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    boolean circular = injectedEarly.remove(name);
    Class<?> type = userClass(bean);
    Map<Method, RunOnce> methods =
        bean instanceof AopInfrastructureBean ? Map.of() : jobMethods(type);
    if (methods.isEmpty()) {
      return bean;
    }
    Optional<String> obstacle =
        circular ? Optional.of("the bean is part of a circular reference") : obstacleOf(bean, type);
    methods.forEach((method, runOnce) -> register(method, runOnce, type, obstacle));
    if (obstacle.isPresent()) {
      return bean;
    }
    Object guarded = super.postProcessAfterInitialization(bean, name);
    if (!AopUtils.isAopProxy(bean) && AopUtils.isAopProxy(guarded)) {
      ProxyObstacles.copyFields(bean, guarded);
    }
    return guarded;
  }

  private static Map<Method, RunOnce> jobMethods(Class<?> type) {
    MethodIntrospector.MetadataLookup<RunOnce> lookup =
        method -> AnnotatedElementUtils.findMergedAnnotation(method, RunOnce.class);
    return AnnotationUtils.isCandidateClass(type, RunOnce.class)
        ? MethodIntrospector.selectMethods(type, lookup)
        : Map.of();
  }

  private static Optional<String> obstacleOf(Object bean, Class<?> type) {
    if (!AopUtils.isAopProxy(bean)) {
      return ProxyObstacles.find(type);
    }
    return bean instanceof Advised proxy && !proxy.isFrozen()
        ? Optional.empty()
        : Optional.of("the bean's proxy accepts no more advice");
  }

  private void register(Method method, RunOnce runOnce, Class<?> type, Optional<String> obstacle) {
    Job job;
    try {
      job = new JobAnnotations(method, new EmbeddedValueResolver(beans)).job(runOnce, type);
    } catch (IllegalArgumentException | ArithmeticException e) {
      // Scheduling the job fails startup, but scheduling may be turned off.
      report(method, runOnce, String.valueOf(e.getMessage()), "Correct its @RunOnce annotation.");
      return;
    }
    if (guards.put(new MethodClassKey(method, type), new DirectCall(beans, job, runOnce.strict()))
        != null) {
      return;
    }
    if (obstacle.isPresent() && !Modifier.isPrivate(method.getModifiers())) {
      report(method, runOnce, obstacle.get(), "Change that, so that the bean can have a proxy.");
    }
    for (String caller : SelfCalls.callersOf(method, type)) {
      report(
          method,
          runOnce,
          caller + " calls it from within the same bean",
          "Call it from another bean.");
    }
  }

  private static void report(Method method, RunOnce runOnce, String reason, String fix) {
    String problem =
        "a direct call would take neither the job's lock nor its fence, because " + reason;
    if (runOnce.strict()) {
      throw new ConfigurationException(method.toString(), problem, fix);
    }
    LOG.warn("{}: {}. {}", method, problem, fix);
  }
}
