package io.baton.spring;

import java.util.function.BooleanSupplier;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;

/** What the shared tests need of this version of Boot. */
final class OwnVersion {
  static final String BEGINS = "3.5.";

  private OwnVersion() {}

  static HealthIndicator indicator(BooleanSupplier up) {
    return () -> (up.getAsBoolean() ? Health.up() : Health.down()).build();
  }
}
