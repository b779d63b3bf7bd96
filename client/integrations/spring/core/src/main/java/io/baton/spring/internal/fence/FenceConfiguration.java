package io.baton.spring.internal.fence;

import io.baton.shedlock.BatonLockProvider;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.TransactionFencing;
import java.util.List;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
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
    List<DatabaseFences> all = dataSources.all();
    List<DatabaseFences> chosen =
        all.stream().filter(each -> selection.isChosen(each.beanName())).toList();
    return all.isEmpty()
        ? TransactionFencing.DISABLED
        : new JdbcFencing(
            all,
            all.size() == 1 ? all : chosen,
            () -> selection.isRequested() || GrantUsage.existsIn(beans));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ConnectionHolder.class)
  static class SpringJdbc {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static RunOnceFencing batonRunOnceFencing() {
      return new RunOnceFencing();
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
