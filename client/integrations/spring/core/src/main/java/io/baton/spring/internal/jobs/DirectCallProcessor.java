package io.baton.spring.internal.jobs;

import io.baton.agent.job.Job;
import io.baton.spring.RunOnce;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.proxy.BeanTypes;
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
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.MethodClassKey;
import org.springframework.util.ClassUtils;

/**
 * Puts a {@link DirectCall} around each {@link RunOnce} method, outside its transaction. A call
 * that could not be intercepted fails startup. A bean whose jobs are all private needs no proxy,
 * because no other bean can call them.
 */
public final class DirectCallProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {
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
    Class<?> type = BeanTypes.behindProxy(Objects.requireNonNull(call.getThis()));
    Method method = AopUtils.getMostSpecificMethod(call.getMethod(), type);
    return Objects.requireNonNull(guards.get(new MethodClassKey(method, type))).invoke(call);
  }

  /** Generates the proxy class ahead of time, if the bean will get a proxy. */
  @Override
  public Class<?> determineBeanType(Class<?> type, String name) {
    Class<?> own = ClassUtils.getUserClass(type);
    return JobMethods.ofClass(own).keySet().stream().allMatch(DirectCallProcessor::isPrivate)
            || ProxyObstacles.find(own).isPresent()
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
    Map<Method, RunOnce> methods = JobMethods.ofBean(bean);
    Class<?> type = BeanTypes.behindProxy(bean);
    methods.forEach((method, runOnce) -> register(method, runOnce, type));
    Method callable =
        methods.keySet().stream().filter(method -> !isPrivate(method)).findFirst().orElse(null);
    if (callable == null) {
      return bean;
    }
    if (circular) {
      throw unguarded(
          callable,
          "the bean is part of a circular reference",
          "Add @Lazy where the bean is injected into that cycle.");
    }
    Optional<String> obstacle = obstacleOf(bean, type);
    if (obstacle.isPresent()) {
      throw unguarded(
          callable,
          obstacle.get(),
          "Change that, so that the bean can have a proxy, or move the job to another bean.");
    }
    Object guarded = super.postProcessAfterInitialization(bean, name);
    if (!AopUtils.isAopProxy(bean) && AopUtils.isAopProxy(guarded)) {
      ProxyObstacles.copyFields(bean, guarded);
    }
    return guarded;
  }

  private static boolean isPrivate(Method method) {
    return Modifier.isPrivate(method.getModifiers());
  }

  private static Optional<String> obstacleOf(Object bean, Class<?> type) {
    if (!AopUtils.isAopProxy(bean)) {
      return ProxyObstacles.find(type);
    }
    return bean instanceof Advised proxy && !proxy.isFrozen()
        ? Optional.empty()
        : Optional.of("the bean's proxy accepts no more advice");
  }

  private void register(Method method, RunOnce runOnce, Class<?> type) {
    Job job = new JobAnnotations(method, new EmbeddedValueResolver(beans)).job(runOnce, type);
    guards.put(new MethodClassKey(method, type), new DirectCall(beans, job));
    if (!isPrivate(method) && (method.getModifiers() & (Modifier.FINAL | Modifier.STATIC)) != 0) {
      throw unguarded(method, "the method is final or static", "Remove that modifier.");
    }
    Set<String> callers = SelfCalls.callersOf(method, type);
    if (!callers.isEmpty()) {
      throw unguarded(
          method,
          callers.iterator().next() + " calls it from within the same bean",
          "Call it from another bean, or through a field with @Autowired @Lazy of the bean's own type.");
    }
  }

  private static ConfigurationException unguarded(Method method, String reason, String fix) {
    return new ConfigurationException(
        method.toString(),
        "a direct call would take neither the job's lock nor its fence, because " + reason,
        fix);
  }
}
