package io.baton.spring.internal.guard;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Records which beans the factory has created, from before the first post-processor exists. This
 * tells a bean that came too early for its proxy from a test's mock, which replaces a bean without
 * being created.
 */
public final class CreatedBeans implements BeanFactoryPostProcessor {
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    beans.addBeanPostProcessor(
        new BeanPostProcessor() {
          @Override
          public Object postProcessAfterInitialization(Object bean, String name) {
            if (beans.containsBeanDefinition(name)) {
              names.add(name);
            }
            return bean;
          }
        });
  }

  boolean contains(String name) {
    return names.contains(name);
  }
}
