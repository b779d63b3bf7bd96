package io.baton.spring.internal.jobs;

import io.baton.agent.Agent;
import io.baton.agent.job.Jobs;
import io.baton.spring.internal.ConfiguredGroups;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/** Defines the beans that implement {@code @RunOnce}, and the {@link Jobs} bean. */
@Configuration(proxyBeanMethods = false)
public final class JobsConfiguration {
  JobsConfiguration() {}

  @Bean
  static BeanDefinitionRegistryPostProcessor batonSchedulingInstaller() {
    return RunOnceScheduling::install;
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static RunOnceValidator batonRunOnceValidator(ConfigurableListableBeanFactory beans) {
    return new RunOnceValidator(beans);
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static DirectCallProcessor batonDirectCallProcessor(ConfigurableListableBeanFactory beans) {
    return new DirectCallProcessor(beans);
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  Jobs batonJobs(Agent agent, ConfiguredGroups groups) {
    return agent.group(groups.defaultGroup().group()).jobs();
  }

  @Bean
  JobsLifecycle batonJobsLifecycle(BeanFactory beans) {
    return new JobsLifecycle(beans);
  }

  @Bean
  @Lazy(false)
  static DeferredBeans batonDeferredJobBeans(ConfigurableListableBeanFactory beans) {
    return new DeferredBeans(beans);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(TransactionInterceptor.class)
  static class Transactions {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static JobTransactions batonJobTransactions() {
      return new JobTransactions();
    }
  }
}
