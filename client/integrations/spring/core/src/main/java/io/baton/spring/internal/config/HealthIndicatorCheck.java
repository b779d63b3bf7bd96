package io.baton.spring.internal.config;

import io.baton.agent.ReportableException;
import io.baton.agent.health.Check;
import io.baton.spring.ApplicationHealth;
import io.baton.spring.internal.RolloutReadiness;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.ObjectProvider;

/**
 * A check that passes while one of the application's health indicators is UP, and while the
 * application is not ready. A member that is not ready is not a candidate, but if the check
 * reported it as unhealthy, it could be promoted as a last resort.
 */
record HealthIndicatorCheck(
    String path, BooleanSupplier ready, ObjectProvider<ApplicationHealth> health) implements Check {
  @Override
  public void run() throws ReportableException {
    if (!ready.getAsBoolean()) {
      return;
    }
    ApplicationHealth actuator = health.getIfAvailable();
    if (actuator == null) {
      throw new ReportableException("baton.follow-health requires Spring Boot Actuator");
    }
    String status =
        RolloutReadiness.ignoring(() -> actuator.status(path.split("/", -1)))
            .orElse("not a known health indicator or group");
    if (!status.equals("UP")) {
      throw new ReportableException(path + " is " + status);
    }
  }
}
