package io.baton.spring;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.lock.Locks;
import io.baton.agent.metrics.AgentMetrics;
import io.baton.agent.runtime.AgentRuntime;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * The agent and what stands around it. Properties that are missing end the start: without an agent
 * every instance would work as the active.
 */
@AutoConfiguration
@ConditionalOnProperty(name = "baton.enabled", matchIfMissing = true)
@EnableConfigurationProperties(BatonProperties.class)
public final class BatonAutoConfiguration {
  BatonAutoConfiguration() {}

  @Bean
  @ConditionalOnMissingBean
  AgentRuntime batonRuntime(BatonProperties properties) {
    Path credentials = properties.credentials();
    return credentials == null
        ? new AgentRuntime()
        : new AgentRuntime(AgentRuntime.DEFAULT_CALLBACK_THREADS, credentials);
  }

  @Bean
  ApplicationRole batonRole(BatonProperties properties, ConfigurableApplicationContext context) {
    return new ApplicationRole(
        context.getBeanFactory(), context, properties.whileActive().listeners());
  }

  @Bean
  @ConditionalOnMissingBean
  AgentStarter batonStarter() {
    return (builder, listener) -> builder.listener(listener).start();
  }

  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean
  Agent batonAgent(
      BatonProperties properties,
      AgentRuntime runtime,
      AgentStarter starter,
      ApplicationRole role,
      Environment environment,
      ObjectProvider<ApplicationHealth> health,
      ObjectProvider<ApplicationAvailability> availability) {
    BooleanSupplier ready =
        () ->
            role.isRunning()
                && availability.getObject().getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC;
    AgentBuilder builder = builder(properties).runtime(runtime);
    if (isSet(environment, "baton.host")) {
      builder.host(properties.host());
    }
    if (isSet(environment, "baton.close-timeout")) {
      builder.closeTimeout(properties.closeTimeout());
    }
    for (String path : properties.followHealth()) {
      builder.check(path.replace('/', '-'), new FollowedHealth(path, ready, health));
    }
    return starter.start(builder, role.attach());
  }

  private static AgentBuilder builder(BatonProperties properties) {
    require(!properties.endpoints().isEmpty(), "endpoints");
    require(!properties.group().isEmpty(), "group");
    require(!properties.member().isEmpty(), "member");
    AgentBuilder builder =
        Agent.builder()
            .endpoints(properties.endpoints().toArray(String[]::new))
            .zone(properties.zone())
            .http(properties.http())
            .haltWhenStuck(properties.haltWhenStuck())
            .group(properties.group())
            .member(properties.member())
            .address(properties.address());
    properties.metadata().forEach(builder::metadata);
    Path directory = properties.stateDirectory();
    return directory == null ? builder : builder.stateDirectory(directory);
  }

  /**
   * The agent computes some defaults itself, which a property's constant default cannot express.
   */
  private static boolean isSet(Environment environment, String key) {
    return Binder.get(environment).bind(key, String.class).isBound();
  }

  private static void require(boolean given, String key) {
    if (!given) {
      throw new IllegalStateException(
          "baton." + key + " is needed; or baton.enabled=false, for an instance that runs alone");
    }
  }

  @Bean
  AgentLifecycle batonLifecycle(
      Agent agent,
      BatonProperties properties,
      ConfigurableApplicationContext context,
      ApplicationRole role) {
    return new AgentLifecycle(agent, properties.group(), context, role);
  }

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  Locks batonLocks(Agent agent) {
    return agent.locks();
  }

  @Bean
  AgentReport batonReport(Agent agent, BatonProperties properties) {
    return new AgentReport(agent, properties);
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static OnlyWhileActiveProcessor batonProcessor(
      ObjectProvider<Agent> agent, ObjectProvider<ApplicationRole> role, Environment environment) {
    return new OnlyWhileActiveProcessor(
        SingletonSupplier.of(agent::getObject)::obtain,
        SingletonSupplier.of(role::getObject)::obtain,
        environment.getProperty("baton.while-active.scheduled", Boolean.class, false));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
  static class Meters {
    @Bean
    AgentMetrics batonMeters(Agent agent) {
      return new AgentMetrics(agent);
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
