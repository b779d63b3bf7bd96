package io.baton.spring.internal.fence;

import io.baton.shedlock.BatonLockProvider;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.TransactionFencing;
import java.util.List;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * Defines the beans that implement {@code baton.fence.enabled}. Local mode has no fence: its epochs
 * are unrelated to a cluster's, so they must not be compared with, or written to, a shared fence
 * table.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("baton.fence.enabled")
@ConditionalOnBooleanProperty(name = "baton.local", havingValue = false, matchIfMissing = true)
@ImportRuntimeHints(JdbcProxies.class)
public final class FenceConfiguration {
  FenceConfiguration() {}

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static FencedDataSources batonFencedDataSources(
      ConfigurableListableBeanFactory beans, Environment environment) {
    List<String> names =
        Binder.get(environment)
            .bind("baton.fence.data-sources", Bindable.listOf(String.class))
            .orElse(List.of());
    boolean createTable =
        Binder.get(environment).bind("baton.fence.create-table", Boolean.class).orElse(true);
    return new FencedDataSources(
        beans, names, () -> beans.getBean(ConfiguredGroups.class), createTable);
  }

  @Bean
  @Lazy(false)
  JdbcFencing batonJdbcFencing(FencedDataSources dataSources) {
    return new JdbcFencing(dataSources.all());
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
