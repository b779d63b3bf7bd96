package io.baton.spring.internal.fence;

import io.baton.agent.Agent;
import io.baton.agent.job.Jobs;
import io.baton.agent.lock.Locks;
import io.baton.spring.OwnedSlots;
import io.baton.spring.internal.GuardedWork;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Finds out whether an application works under grants. One that only watches a group needs no
 * fence, so its database may be of any kind.
 */
final class GrantUsage {
  private GrantUsage() {}

  /** Returns true for guarded methods, and for beans that inject a source of grants. */
  static boolean existsIn(ConfigurableListableBeanFactory beans) {
    return beans.getBeanProvider(GuardedWork.class).stream().anyMatch(GuardedWork::hasGuardedWork)
        || Stream.of(Locks.class, Jobs.class, OwnedSlots.class, Agent.class)
            .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, false, false)))
            .flatMap(source -> Stream.of(beans.getDependentBeans(source)))
            .anyMatch(dependent -> !isOfStarter(dependent, beans));
  }

  private static boolean isOfStarter(String bean, ConfigurableListableBeanFactory beans) {
    String factory =
        beans.containsBeanDefinition(bean)
            ? beans.getBeanDefinition(bean).getFactoryBeanName()
            : null;
    return factory != null && factory.startsWith(OwnedSlots.class.getPackageName() + ".");
  }
}
