package io.baton.spring.internal.config;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.spring.BatonProperties;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code baton.local=true}: there are no coordinators, and the instance is active once
 * it has started.
 */
public final class LocalCoordination implements Coordination {
  static final Duration PROMOTION_TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(LocalCoordination.class);

  private final BatonProperties properties;
  private final ConfiguredGroups groups;

  /**
   * Creates the local mode, which ignores the properties that need a prepared machine.
   *
   * @throws ConfigurationException if the application also has endpoints
   */
  public LocalCoordination(BatonProperties properties, ConfiguredGroups groups) {
    if (!properties.endpoints().isEmpty()) {
      throw new ConfigurationException(
          "baton.local",
          "is true, but baton.endpoints is "
              + String.join(",", properties.endpoints())
              + ". In local mode every instance is active",
          "Remove baton.local. For development, set baton.endpoints to an empty value instead, and unset BATON_ENDPOINTS.");
    }
    this.groups = groups;
    this.properties = properties;
  }

  @Override
  public void configure(AgentBuilder builder) {
    builder.local(true).http(properties.http());
  }

  @Override
  public void afterReady(Agent agent) {
    groups.all().forEach(each -> awaitPromotion(agent, each.group()));
  }

  /**
   * Waits for the promotion, so that a test can call guarded methods as soon as the application has
   * started.
   */
  static void awaitPromotion(Agent agent, String group) {
    try {
      if (agent.group(group).awaitActive(PROMOTION_TIMEOUT).isEmpty()) {
        LOG.warn(
            "This instance has not become active in group {}: {}",
            group,
            agent.problem().orElse("its @OnActive methods are still running"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
