package io.baton.spring.internal.fence;

import io.baton.agent.internal.lock.ThreadGrants;
import io.baton.shedlock.BatonLockProvider;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.TransactionFencing;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.ConnectionHolder;

/** Defines the beans that fence the transactions of guarded work. */
@Configuration(proxyBeanMethods = false)
@ImportRuntimeHints(FenceHints.class)
public final class FenceConfiguration {
  FenceConfiguration() {}

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static FencedDataSources batonFencedDataSources(
      ConfigurableListableBeanFactory beans, Environment environment) {
    boolean createTable =
        Binder.get(environment).bind("baton.fence.create-table", Boolean.class).orElse(true);
    return new FencedDataSources(
        beans,
        new DataSourceSelection(beans, environment),
        () -> beans.getBean(ConfiguredGroups.class),
        createTable);
  }

  @Bean
  @Lazy(false)
  TransactionFencing batonFencing(
      FencedDataSources dataSources, ConfigurableListableBeanFactory beans) {
    DataSourceSelection selection = dataSources.selection();
    if (selection.names().isEmpty()
        && !(selection.includesAll() && beans.getParentBeanFactory() != null)) {
      return TransactionFencing.DISABLED;
    }
    return new JdbcFencing(
        dataSources, () -> selection.isRequested() || GrantUsage.existsIn(beans));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(DataSourcePoolMetadataProvider.class)
  static class Pools {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static PoolMetadata batonPoolMetadata() {
      return new PoolMetadata();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ConnectionHolder.class)
  static class SpringJdbc {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static RunOnceFencing batonRunOnceFencing() {
      return new RunOnceFencing();
    }

    /** The action has no state, so all application contexts can share it. */
    @Bean
    static BeanFactoryPostProcessor batonLockFencing() {
      return beans -> ThreadGrants.beforeLeaving(BoundTransactions::outlast);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({BatonLockProvider.class, SchedulerLock.class})
  static class ShedLock {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static SchedulerLockFencing batonSchedulerLockFencing(BeanFactory beans) {
      return new SchedulerLockFencing(
          () -> beans.getBean(ConfiguredGroups.class),
          () -> beans.getBean(TransactionFencing.class));
    }
  }
}
