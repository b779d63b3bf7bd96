package io.baton.spring.internal.jobs;

import io.baton.spring.internal.ConfigurationException;
import java.lang.reflect.Method;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.PriorityOrdered;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Explains why a job that takes its run cannot be scheduled with {@code baton.enabled=false}.
 * Spring's own error says only that the method must have no parameters.
 */
@AutoConfiguration
@ConditionalOnProperty(name = "baton.enabled", havingValue = "false")
@ConditionalOnBean(ScheduledAnnotationBeanPostProcessor.class)
public final class DisabledJobsAutoConfiguration {
  DisabledJobsAutoConfiguration() {}

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static ParameterCheck batonJobParameterCheck() {
    return new ParameterCheck();
  }

  static final class ParameterCheck implements BeanPostProcessor, PriorityOrdered {
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
      for (Method method : JobMethods.ofBean(bean).keySet()) {
        if (method.getParameterCount() > 0) {
          throw new ConfigurationException(
              method.toString(),
              "takes its run, but there are no runs with baton.enabled=false",
              "To run without coordinators, set baton.local=true instead.");
        }
      }
      return bean;
    }

    @Override
    public int getOrder() {
      return LOWEST_PRECEDENCE;
    }
  }
}
