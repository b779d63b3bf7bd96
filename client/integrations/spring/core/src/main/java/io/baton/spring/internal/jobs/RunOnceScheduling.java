package io.baton.spring.internal.jobs;

import io.baton.spring.RunOnce;
import io.baton.spring.internal.guard.GuardingTaskRegistrar;
import io.baton.spring.internal.guard.TaskGuard;
import io.baton.spring.internal.proxy.BeanTypes;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.type.MethodMetadata;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfiguration;
import org.springframework.util.function.SingletonSupplier;

/**
 * Replaces Spring's processor of {@code @Scheduled}, and passes {@link RunOnce} methods to {@link
 * JobsLifecycle}. Spring schedules all other methods as usual. Advice around Spring's own calls
 * would not be enough: those calls have no due time, and do not happen for a missed run or a retry.
 */
public final class RunOnceScheduling extends ScheduledAnnotationBeanPostProcessor
    implements GuardingTaskRegistrar.Owner {
  private final GuardingTaskRegistrar registrar;
  private final SingletonSupplier<JobsLifecycle> lifecycle;
  private final SingletonSupplier<DeferredBeans> deferred;

  /**
   * The beans with scheduled methods, by the object behind their proxy. Spring 6 registers a task
   * under the proxy and cancels it by that object, so the task would outlive a refreshed bean.
   */
  private final Map<Object, Object> scheduledBeans =
      Collections.synchronizedMap(new IdentityHashMap<>());

  private @Nullable ConfigurableApplicationContext context;
  private volatile boolean hasJobs;
  private volatile @Nullable JobSchedulers schedulers;

  /** Creates the processor. It has no parameters, since autowiring could create beans too early. */
  public RunOnceScheduling() {
    this(new GuardingTaskRegistrar());
  }

  private RunOnceScheduling(GuardingTaskRegistrar registrar) {
    super(registrar);
    this.registrar = registrar;
    this.lifecycle = SingletonSupplier.of(() -> beans().getBean(JobsLifecycle.class));
    this.deferred = SingletonSupplier.of(() -> beans().getBean(DeferredBeans.class));
  }

  @Override
  public void setApplicationContext(ApplicationContext owner) {
    super.setApplicationContext(owner);
    registrar.setGuard(owner.getBeanProvider(TaskGuard.class));
    context = (ConfigurableApplicationContext) owner;
  }

  /** Replaces the bean that {@code @EnableScheduling} defines, but not an application's own. */
  static void install(BeanDefinitionRegistry registry) {
    // The bean's name differs between Spring 6 and 7.
    for (String name : registry.getBeanDefinitionNames()) {
      if (isSpringsProcessor(registry.getBeanDefinition(name))) {
        RootBeanDefinition replacement = new RootBeanDefinition(RunOnceScheduling.class);
        replacement.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
        registry.removeBeanDefinition(name);
        registry.registerBeanDefinition(name, replacement);
      }
    }
  }

  private static boolean isSpringsProcessor(BeanDefinition definition) {
    MethodMetadata factory =
        definition instanceof AnnotatedBeanDefinition annotated
            ? annotated.getFactoryMethodMetadata()
            : null;
    return factory != null
        && factory.getDeclaringClassName().equals(SchedulingConfiguration.class.getName())
        && factory.getReturnTypeName().equals(ScheduledAnnotationBeanPostProcessor.class.getName());
  }

  @Override
  protected void processScheduled(Scheduled scheduled, Method method, Object bean) {
    scheduledBeans.put(targetOf(bean), bean);
    if (!AnnotatedElementUtils.hasAnnotation(method, RunOnce.class)) {
      registrar.registerAnnotated(
          method,
          bean,
          targetOf(bean),
          receiver -> super.processScheduled(scheduled, method, receiver));
    }
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Map<Method, RunOnce> methods = JobMethods.ofBean(bean);
    if (!methods.isEmpty()) {
      hasJobs = true;
      scheduledBeans.put(targetOf(bean), bean);
      jobs().removeJobsOf(deferred.obtain().onCreated(name, targetOf(bean)));
      methods.forEach((method, runOnce) -> add(method, runOnce, bean));
    }
    return super.postProcessAfterInitialization(bean, name);
  }

  private void add(Method method, RunOnce runOnce, Object bean) {
    new JobAnnotations(method, new EmbeddedValueResolver(beans()))
        .read(runOnce, BeanTypes.behindProxy(bean))
        .ifPresent(definition ->
            jobs()
                .add(
                    definition,
                    targetOf(bean),
                    new MethodCall(bean, method, registrar::getObservationRegistry)));
  }

  /** Spring passes the object behind the proxy to the destruction callbacks. */
  private static Object targetOf(Object bean) {
    Object target = AopProxyUtils.getSingletonTarget(bean);
    return target == null ? bean : targetOf(target);
  }

  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    super.onApplicationEvent(event);
    if (event.getApplicationContext().equals(context)) {
      if (event instanceof ContextRefreshedEvent) {
        JobSchedulers available = new JobSchedulers(beans(), registrar.getScheduler());
        schedulers = available;
        jobs().onRefreshed(available);
      } else if (event instanceof ContextClosedEvent) {
        deferred.obtain().close();
        jobs().onClosed();
      }
    }
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    return scheduledBeans.containsKey(bean) || super.requiresDestruction(bean);
  }

  @Override
  public void postProcessBeforeDestruction(Object bean, String name) {
    super.postProcessBeforeDestruction(bean, name);
    Object target = targetOf(bean);
    Object proxy = scheduledBeans.remove(target);
    if (proxy != null) {
      // Applications cancel tasks with either object, and Spring's versions differ in which they
      // know.
      super.postProcessBeforeDestruction(proxy, name);
      super.postProcessBeforeDestruction(target, name);
      if (hasJobs) {
        jobs().removeJobsOf(target);
        JobSchedulers available = schedulers;
        if (deferred.obtain().onDestroyed(name, target) && available != null) {
          deferred.obtain().recreate(name, available.defaultScheduler());
        }
      }
    }
  }

  private ConfigurableListableBeanFactory beans() {
    return Objects.requireNonNull(context).getBeanFactory();
  }

  private JobsLifecycle jobs() {
    return lifecycle.obtain();
  }
}
