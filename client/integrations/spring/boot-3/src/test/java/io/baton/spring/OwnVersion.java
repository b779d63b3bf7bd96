package io.baton.spring;

import java.util.function.BooleanSupplier;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;

/** Provides the shared tests with the parts that are specific to Spring Boot 3. */
final class OwnVersion {
  static final String VERSION_PREFIX = "3.5.";

  private OwnVersion() {}

  static HealthIndicator indicator(BooleanSupplier up) {
    return () -> (up.getAsBoolean() ? Health.up() : Health.down()).build();
  }
}
