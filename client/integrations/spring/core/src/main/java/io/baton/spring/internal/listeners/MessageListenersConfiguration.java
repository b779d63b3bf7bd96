package io.baton.spring.internal.listeners;

import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.ExtendedProperties;
import io.baton.spring.internal.LeaseGuard;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;

/** Defines the beans that start and stop message listeners when the instance's role changes. */
@Configuration(proxyBeanMethods = false)
public final class MessageListenersConfiguration {
  MessageListenersConfiguration() {}

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static GuardedListenerMethods batonGuardedListenerMethods() {
    return new GuardedListenerMethods();
  }

  @Bean
  ListenerCatalog batonListenerCatalog(
      ConfiguredGroups groups,
      LeaseGuard guard,
      ListableBeanFactory beans,
      GuardedListenerMethods methods,
      ExtendedProperties settings) {
    return new ListenerCatalog(groups, guard, beans, methods, settings);
  }
}
