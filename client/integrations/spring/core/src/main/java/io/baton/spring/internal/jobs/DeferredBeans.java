package io.baton.spring.internal.jobs;

import io.baton.spring.internal.ConfigurationException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.ScopeNotActiveException;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.ClassUtils;

/**
 * Creates the lazy and the scoped beans that have jobs. Spring creates them only at their first
 * use, also after each refresh, so their jobs would not run until then. Thread-safe.
 */
final class DeferredBeans implements SmartInitializingSingleton {
  private static final Logger LOG = LoggerFactory.getLogger(DeferredBeans.class);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private final ConfigurableListableBeanFactory beans;

  /** The current instance of each scoped bean with jobs, by the bean's name. */
  private final Map<String, Object> instances = new ConcurrentHashMap<>();

  private volatile boolean closed;

  DeferredBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Creates the beans that do not exist yet. */
  @Override
  public void afterSingletonsInstantiated() {
    for (String name : beans.getBeanDefinitionNames()) {
      BeanDefinition definition = beans.getMergedBeanDefinition(name);
      if (definition.isAbstract() || definition.isPrototype() || beans.containsSingleton(name)) {
        continue;
      }
      Class<?> type = beans.getType(name, false);
      if (type != null && !JobMethods.ofClass(ClassUtils.getUserClass(type)).isEmpty()) {
        create(name, definition);
      }
    }
  }

  private void create(String name, BeanDefinition definition) {
    String scope = definition.getScope();
    if (!definition.isSingleton() && scope != null && beans.getRegisteredScope(scope) == null) {
      throw inactiveScope(name, scope);
    }
    try {
      beans.getBean(name);
    } catch (ScopeNotActiveException e) {
      throw inactiveScope(name, String.valueOf(scope));
    }
  }

  private static ConfigurationException inactiveScope(String name, String scope) {
    return new ConfigurationException(
        "bean " + name,
        "has a @RunOnce method, but its scope \"" + scope + "\" is not active for a scheduled run",
        "Move the method to a singleton bean.");
  }

  /**
   * Notes a new instance of a bean. Returns the instance that it replaces in its scope, which may
   * not have been destroyed yet, or else the new instance.
   */
  Object onCreated(String name, Object instance) {
    if (!beans.containsBeanDefinition(name)) {
      return instance;
    }
    BeanDefinition definition = beans.getMergedBeanDefinition(name);
    Object replaced =
        definition.isSingleton() || definition.isPrototype() ? null : instances.put(name, instance);
    return replaced == null ? instance : replaced;
  }

  /** Returns whether the instance was the current one of a scoped bean, which needs a new one. */
  @SuppressWarnings("ReferenceEquality")
  boolean onDestroyed(String name, Object instance) {
    return instances.get(name) == instance && instances.remove(name, instance) && !closed;
  }

  /** Creates a scoped bean again, on another thread because its scope is still being refreshed. */
  void recreate(String name, TaskScheduler scheduler) {
    recreateAfter(Duration.ZERO, name, scheduler);
  }

  private void recreateAfter(Duration delay, String name, TaskScheduler scheduler) {
    Runnable attempt =
        () -> {
          if (closed || instances.containsKey(name)) {
            return;
          }
          try {
            beans.getBean(name);
          } catch (BeansException e) {
            LOG.error("Cannot create the bean {} again, so its jobs do not run; retrying", name, e);
          }
          if (!instances.containsKey(name)) {
            recreateAfter(RETRY_DELAY, name, scheduler);
          }
        };
    var _ = scheduler.schedule(attempt, scheduler.getClock().instant().plus(delay));
  }

  void close() {
    closed = true;
  }
}
