package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.testing.Tier;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Tests that Actuator reports the agent's state, and that the agent follows the application's
 * health.
 */
final class ActuatorTest {
  private final Instances instances = new Instances();

  @AfterEach
  void stop() {
    instances.close();
  }

  @Test
  @Tag(Tier.SLOW)
  void theApplicationStaysUpWithoutCoordinators() {
    ConfigurableApplicationContext a =
        instances.start("a", beans -> {}, "management.endpoints.web.exposure.include=health,baton");
    instances.cluster.awaitActive(GROUP, "a");
    BatonEndpoint endpoint = a.getBean(BatonEndpoint.class);
    assertThat(endpoint.baton())
        .containsEntry("role", "ACTIVE")
        .containsEntry("active", List.of("a"))
        .containsKey("epoch");
    assertThat(a.getBean(MeterRegistry.class).getMeters())
        .anyMatch(meter -> meter.getId().getName().startsWith("baton."));

    instances.cluster.partition("a");
    instances.cluster.advanceTime(Duration.ofSeconds(65));

    assertThat(endpoint.baton()).containsEntry("role", "PASSIVE").doesNotContainKey("epoch");
    assertThat(a.getBean(ApplicationHealth.class).status("baton")).contains("UP");
    instances.cluster.heal("a");
  }

  @Test
  @Tag(Tier.SLOW)
  void aMarginThatIsTooLongForTheGroupIsReported() {
    AgentReport report =
        instances.start("a", beans -> {}, "baton.margin=1h").getBean(AgentReport.class);

    await()
        .atMost(Diary.TIMEOUT)
        .until(() -> String.valueOf(report.details().get("problem")).contains("margin"));
    assertThat(report.details()).containsEntry("role", "PASSIVE");
  }

  @Test
  @Tag(Tier.SLOW)
  void aMissingGroupIsReportedWithTheCommandThatCreatesIt() {
    AgentReport report =
        instances
            .start("a", beans -> {}, "baton.groups.mail.enabled=true")
            .getBean(AgentReport.class);

    await()
        .atMost(Diary.TIMEOUT)
        .until(() -> report.details().toString().contains("baton group create mail"));
  }

  @Test
  @Tag(Tier.SLOW)
  void theReadinessProbeWaitsForTheTrialOfARolloutButTheCandidacyDoesNot() {
    instances.cluster.agent(GROUP, "a").rollout("v2", Duration.ofMinutes(2)).start();
    instances.cluster.awaitActive(GROUP, "a");
    ApplicationHealth health =
        instances
            .start(
                "b",
                beans -> {},
                "baton.rollout=v2",
                "baton.follow-health=readiness",
                "management.endpoint.health.probes.enabled=true")
            .getBean(ApplicationHealth.class);
    instances.cluster.advanceTime(Duration.ofSeconds(30));
    instances.cluster.awaitReady(GROUP, "b");
    assertThat(health.status("readiness")).contains("OUT_OF_SERVICE");

    instances.cluster.advanceTime(Duration.ofSeconds(90));
    await()
        .atMost(Diary.TIMEOUT)
        .untilAsserted(() -> assertThat(health.status("readiness")).contains("UP"));
  }

  @Test
  void theRoleFollowsTheConfiguredHealthIndicator() {
    AtomicBoolean up = new AtomicBoolean(true);
    instances.start(
        "a",
        beans -> beans.getBeanFactory().registerSingleton("db", OwnVersion.indicator(up::get)),
        "baton.follow-health=db");
    instances.cluster.awaitActive(GROUP, "a");
    instances.start("b", beans -> {});
    instances.cluster.awaitReady(GROUP, "b");

    up.set(false);

    instances.cluster.awaitActive(GROUP, "b");
  }
}
