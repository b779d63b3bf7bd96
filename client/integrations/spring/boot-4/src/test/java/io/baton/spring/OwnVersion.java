package io.baton.spring;

import java.util.function.BooleanSupplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Provides the shared tests with the parts that are specific to Spring Boot 4. */
final class OwnVersion {
  static final String VERSION_PREFIX = "4.";

  private OwnVersion() {}

  static HealthIndicator indicator(BooleanSupplier up) {
    return () -> (up.getAsBoolean() ? Health.up() : Health.down()).build();
  }
}
