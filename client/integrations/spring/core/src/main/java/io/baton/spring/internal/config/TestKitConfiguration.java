package io.baton.spring.internal.config;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.ProblemCode;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.ExtendedProperties;
import io.baton.spring.internal.role.ApplicationRoles;
import io.baton.testkit.FakeAgent;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Connects a {@link TestCluster} or {@link FakeAgent} bean of a test to the application. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(TestCluster.class)
public final class TestKitConfiguration {
  TestKitConfiguration() {}

  /**
   * Connects the agent to the test cluster. Configured ports, directories and credentials are
   * ignored, because cached test contexts could not share them.
   */
  @Bean
  @ConditionalOnBean(TestCluster.class)
  Coordination batonTestCoordination(TestCluster cluster, ConfiguredGroups groups) {
    return new Coordination() {
      @Override
      public void configure(AgentBuilder builder) {
        groups.all().stream()
            .filter(each -> !cluster.hasGroup(each.group()))
            .forEach(each -> cluster.createGroup(each.group(), kindOf(each.settings())));
        builder
            .endpoints(cluster.endpoint())
            .runtime(cluster.runtimeOf(groups.defaultGroup().member()));
      }

      @Override
      public void afterReady(Agent agent) {
        for (ConfiguredGroups.Membership each : groups.all()) {
          if (cluster.active(each.group()).stream().allMatch(each.member()::equals)) {
            awaitPromotion(agent, each);
          }
        }
      }
    };
  }

  private static TestGroup kindOf(ExtendedProperties.Group settings) {
    return settings.sharded()
        ? TestGroup.sharded(
            Integer.parseInt(settings.createGroup().getOrDefault("slots", "16").strip()))
        : TestGroup.activePassive();
  }

  /** Polls if a mode is declared, because waiting for the role would count as work under it. */
  private static void awaitPromotion(Agent agent, ConfiguredGroups.Membership membership) {
    String group = membership.group();
    if (!membership.settings().createGroup().containsKey("mode")) {
      LocalCoordination.awaitPromotion(agent, group);
      return;
    }
    long start = System.nanoTime();
    while (agent.group(group).peekLease().isEmpty()
        && agent.problems().stream()
            .noneMatch(
                each -> each.group().equals(group) && each.code() == ProblemCode.PRECONDITION)
        && System.nanoTime() - start < LocalCoordination.PROMOTION_TIMEOUT.toNanos()
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
    }
  }

  @Bean
  @ConditionalOnBean(FakeAgent.class)
  SmartInitializingSingleton batonFakeAgentListener(
      FakeAgent agent, ConfiguredGroups groups, ApplicationRoles roles) {
    String group = groups.defaultGroup().group();
    if (!agent.groups().equals(Set.of(group)) || !groups.others().isEmpty()) {
      throw new ConfigurationException(
          "baton.group",
          "the FakeAgent bean is a member of " + agent.groups() + " only",
          "Create the FakeAgent for \""
              + group
              + "\". For several groups, use a TestCluster bean.");
    }
    return () -> {
      agent.listener(roles.attach(group));
      roles.slotTask(group).ifPresent(agent::runPerSlot);
    };
  }
}
