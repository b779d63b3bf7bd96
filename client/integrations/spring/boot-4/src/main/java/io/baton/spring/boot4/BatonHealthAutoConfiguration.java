package io.baton.spring.boot4;

import io.baton.agent.Agent;
import io.baton.spring.AgentReport;
import io.baton.spring.ApplicationHealth;
import io.baton.spring.BatonAutoConfiguration;
import io.baton.spring.internal.RolloutReadiness;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/**
 * Integrates the agent with Actuator health. It exposes the agent as a health indicator, and makes
 * the application's health available to the agent.
 */
@AutoConfiguration(after = BatonAutoConfiguration.class)
@ConditionalOnClass({HealthIndicator.class, HealthEndpoint.class})
@ConditionalOnBean(AgentReport.class)
public final class BatonHealthAutoConfiguration {
  BatonHealthAutoConfiguration() {}

  /**
   * Creates an indicator that is always UP, because a restart helps neither a passive instance nor
   * one that cannot reach the coordinators.
   */
  @Bean
  HealthIndicator batonHealthIndicator(AgentReport report) {
    return () -> Health.up().withDetails(report.details()).build();
  }

  /** Takes effect wherever Spring Boot has enabled its readiness probe. */
  @Bean
  static BeanPostProcessor batonRolloutReadiness(
      ObjectProvider<ApplicationAvailability> availability, ObjectProvider<Agent> agent) {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean.getClass() != ReadinessStateHealthIndicator.class) {
          return bean;
        }
        return new ReadinessStateHealthIndicator(availability.getObject()) {
          @Override
          protected AvailabilityState getState(ApplicationAvailability application) {
            return RolloutReadiness.of(application.getReadinessState(), agent::getObject);
          }
        };
      }
    };
  }

  @Bean
  ApplicationHealth batonApplicationHealth(ObjectProvider<HealthEndpoint> endpoint) {
    return path ->
        Optional.ofNullable(endpoint.getObject().healthForPath(path))
            .map(health -> health.getStatus().getCode());
  }
}
