package io.baton.spring;

import io.baton.agent.Agent;
import io.baton.agent.lock.Locks;
import io.baton.agent.metrics.AgentMetrics;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.agent.watch.GroupWatch;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.ExtendedProperties;
import io.baton.spring.internal.GroupUpdateEvents;
import io.baton.spring.internal.LeaseGuard;
import io.baton.spring.internal.TransactionFencing;
import io.baton.spring.internal.config.AgentFactory;
import io.baton.spring.internal.config.ClusterCoordination;
import io.baton.spring.internal.config.Coordination;
import io.baton.spring.internal.config.LocalCoordination;
import io.baton.spring.internal.config.TestKitConfiguration;
import io.baton.spring.internal.config.UnknownProperties;
import io.baton.spring.internal.fence.FenceConfiguration;
import io.baton.spring.internal.guard.CreatedBeans;
import io.baton.spring.internal.guard.OnlyWhileActiveProcessor;
import io.baton.spring.internal.guard.SchedulerLockSkips;
import io.baton.spring.internal.guard.SkippedCalls;
import io.baton.spring.internal.guard.TaskGuard;
import io.baton.spring.internal.jobs.JobsConfiguration;
import io.baton.spring.internal.listeners.MessageListenersConfiguration;
import io.baton.spring.internal.role.AgentLifecycle;
import io.baton.spring.internal.role.ApplicationRoles;
import io.baton.spring.internal.role.GracefulShutdown;
import io.baton.spring.internal.role.LivenessReporter;
import io.baton.spring.internal.role.RoleBeans;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Configures the agent and its supporting beans. Startup fails if a required property is missing,
 * because without an agent every instance would act as the active one.
 *
 * <p>{@code baton.local} is separate from {@code baton.enabled}, because applications may rely on
 * the absence of Baton's beans to fall back to another lock provider.
 */
@AutoConfiguration
@ConditionalOnProperty(name = "baton.enabled", matchIfMissing = true)
@EnableConfigurationProperties({BatonProperties.class, ExtendedProperties.class})
@Import({
  FenceConfiguration.class,
  JobsConfiguration.class,
  SchedulerLockSkips.class,
  MessageListenersConfiguration.class,
  TestKitConfiguration.class
})
public final class BatonAutoConfiguration {
  BatonAutoConfiguration() {}

  /**
   * Refuses unknown properties. The check runs before any bean is created, so that a misspelled key
   * is the first error.
   */
  @Bean
  static BeanFactoryPostProcessor batonUnknownProperties(Environment environment) {
    return beans -> UnknownProperties.report(environment);
  }

  @Bean
  static CreatedBeans batonCreatedBeans() {
    return new CreatedBeans();
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static RoleBeans batonRoleBeans(ConfigurableListableBeanFactory beans) {
    return new RoleBeans(beans);
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static OnlyWhileActiveProcessor batonProcessor(
      ConfigurableListableBeanFactory beans,
      ObjectProvider<ConfiguredGroups> groups,
      ObjectProvider<LeaseGuard> guard,
      ObjectProvider<SkippedCalls> skippedCalls,
      Environment environment) {
    return new OnlyWhileActiveProcessor(
        beans,
        lazily(groups),
        lazily(guard),
        lazily(skippedCalls),
        environment.getProperty("baton.while-active.scheduled", Boolean.class, false));
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static GracefulShutdown batonShutdown(Environment environment) {
    return new GracefulShutdown(environment);
  }

  private static <T> Supplier<T> lazily(ObjectProvider<T> bean) {
    return SingletonSupplier.of(bean::getObject)::obtain;
  }

  @Bean
  ConfiguredGroups batonGroups(BatonProperties properties, ExtendedProperties extended) {
    return new ConfiguredGroups(properties, extended);
  }

  @Bean(destroyMethod = "")
  @Lazy
  @ConditionalOnMissingBean
  AgentRuntime batonRuntime(
      BatonProperties properties, ExtendedProperties extended, GracefulShutdown shutdown) {
    return shutdown.closeLast(ClusterCoordination.newRuntime(properties, extended));
  }

  @Bean
  @ConditionalOnMissingBean
  Coordination batonCoordination(
      BatonProperties properties,
      ExtendedProperties extended,
      ConfiguredGroups groups,
      ObjectProvider<AgentRuntime> runtime) {
    return extended.local()
        ? new LocalCoordination(properties, groups)
        : new ClusterCoordination(properties, extended, runtime);
  }

  @Bean(destroyMethod = "")
  ApplicationRoles batonRole(
      GracefulShutdown shutdown,
      ConfiguredGroups groups,
      ConfigurableApplicationContext context,
      ObjectProvider<TransactionFencing> fencing) {
    return shutdown.closeLast(new ApplicationRoles(groups, context, lazily(fencing)));
  }

  @Bean
  @ConditionalOnMissingBean
  AgentStarter batonStarter() {
    return (builder, listener) -> builder.listener(listener).start();
  }

  @Bean(destroyMethod = "")
  @Lazy(false)
  @ConditionalOnMissingBean
  Agent batonAgent(
      GracefulShutdown shutdown,
      BatonProperties properties,
      ExtendedProperties extended,
      ConfiguredGroups groups,
      ApplicationRoles roles,
      Coordination coordination,
      AgentStarter starter,
      ConfigurableApplicationContext context) {
    return shutdown.closeLast(
        new AgentFactory(properties, extended, groups, roles, context)
            .start(coordination, starter));
  }

  @Bean
  AgentLifecycle batonLifecycle(
      GracefulShutdown shutdown,
      Agent agent,
      ConfiguredGroups groups,
      ApplicationRoles roles,
      Coordination coordination,
      ApplicationContext context) {
    // Skip afterReady if the application supplies its own agent, such as a fake, because the
    // Coordination bean does not promote that agent.
    Runnable afterReady =
        context.containsLocalBean("batonAgent") ? () -> coordination.afterReady(agent) : () -> {};
    return new AgentLifecycle(
        agent, groups, context, roles, afterReady, () -> shutdown.begin(agent));
  }

  @Bean
  LivenessReporter batonLiveness(ApplicationContext context) {
    return new LivenessReporter(context);
  }

  @Bean
  LeaseGuard batonGuard(
      ObjectProvider<Agent> agent,
      ApplicationRoles roles,
      ObjectProvider<TransactionFencing> fencing) {
    return new LeaseGuard(lazily(agent), roles::preparedLease, lazily(fencing));
  }

  @Bean
  TaskGuard batonTaskGuard(
      ConfiguredGroups groups,
      BatonProperties properties,
      LeaseGuard guard,
      SkippedCalls skippedCalls) {
    return new TaskGuard(groups, properties.whileActive().scheduled(), guard, skippedCalls);
  }

  @Bean
  SkippedCalls batonSkippedCalls() {
    return new SkippedCalls(System::nanoTime);
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  Locks batonLocks(Agent agent, ConfiguredGroups groups) {
    return agent.group(groups.defaultGroup().group()).locks();
  }

  @Bean(LivenessReporter.AGENTS_WATCH)
  @Lazy
  @ConditionalOnMissingBean
  GroupWatch batonGroupWatch(Agent agent, ConfiguredGroups groups) {
    return agent.group(groups.defaultGroup().group()).subscribe();
  }

  @Bean
  GroupUpdateEvents batonGroupUpdates(
      Agent agent, ConfiguredGroups groups, ApplicationContext context) {
    return new GroupUpdateEvents(agent, groups, context);
  }

  @Bean
  AgentReport batonReport(Agent agent, ConfiguredGroups groups) {
    return new AgentReport(agent, groups);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
  static class Meters {
    @Bean
    AgentMetrics batonMeters(Agent agent) {
      return new AgentMetrics(agent);
    }

    @Bean
    MeterBinder batonSkippedCallMeters(SkippedCalls calls) {
      return registry ->
          calls.observe((method, count) ->
              FunctionCounter.builder("baton.calls.skipped", count, AtomicLong::get)
                  .description("Calls of a guarded method that did not run on this instance")
                  .tags("group", method.group(), "method", method.name())
                  .register(registry));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
  static class Actuator {
    @Bean
    @ConditionalOnAvailableEndpoint
    BatonEndpoint batonEndpoint(AgentReport report) {
      return new BatonEndpoint(report);
    }
  }
}
