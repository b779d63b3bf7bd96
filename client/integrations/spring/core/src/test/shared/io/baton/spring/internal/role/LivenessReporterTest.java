package io.baton.spring.internal.role;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.support.GenericApplicationContext;

final class LivenessReporterTest {
  @Test
  void takesBackItsOwnVerdictButNotTheApplications() {
    try (GenericApplicationContext context = new GenericApplicationContext()) {
      context.registerBean(ApplicationAvailabilityBean.class);
      context.refresh();
      ApplicationAvailabilityBean availability = context.getBean(ApplicationAvailabilityBean.class);
      AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
      LivenessReporter reporter = new LivenessReporter(context);

      reporter.report(true);
      assertThat(availability.getLivenessState()).isEqualTo(LivenessState.BROKEN);
      reporter.report(false);
      assertThat(availability.getLivenessState()).isEqualTo(LivenessState.CORRECT);

      AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
      reporter.report(true);
      reporter.report(false);
      assertThat(availability.getLivenessState()).isEqualTo(LivenessState.BROKEN);
    }
  }
}
