package io.baton.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.spring.ApplicationHealth;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

final class HealthIndicatorCheckTest {
  private static final ObjectProvider<ApplicationHealth> NO_ACTUATOR =
      new DefaultListableBeanFactory().getBeanProvider(ApplicationHealth.class);

  @Test
  void theCheckPassesUntilTheApplicationIsReady() throws Exception {
    new HealthIndicatorCheck("db", () -> false, NO_ACTUATOR).run();

    assertThatThrownBy(new HealthIndicatorCheck("db", () -> true, NO_ACTUATOR)::run)
        .hasMessage("baton.follow-health requires Spring Boot Actuator");
  }
}
