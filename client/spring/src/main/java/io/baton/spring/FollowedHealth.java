package io.baton.spring;

import io.baton.agent.health.Check;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.ObjectProvider;

/** A check that passes while one of the application's health indicators is UP. */
final class FollowedHealth implements Check {
  private final String path;
  private final BooleanSupplier ready;
  private final ObjectProvider<ApplicationHealth> health;

  /**
   * It passes while the application is not ready: that member is no candidate, and an ill one would
   * be the last resort.
   */
  FollowedHealth(String path, BooleanSupplier ready, ObjectProvider<ApplicationHealth> health) {
    this.path = path;
    this.ready = ready;
    this.health = health;
  }

  @Override
  public void run() {
    if (!ready.getAsBoolean()) {
      return;
    }
    ApplicationHealth actuator = health.getIfAvailable();
    if (actuator == null) {
      throw new IllegalStateException("the application has no actuator");
    }
    String status = actuator.status(path.split("/", -1)).orElse("no indicator of the application");
    if (!status.equals("UP")) {
      throw new IllegalStateException(path + " is " + status);
    }
  }
}
