package io.baton.spring;

import java.util.Optional;

/** What the actuator says of the application. The starters have it for their version of Boot. */
@FunctionalInterface
public interface ApplicationHealth {
  /**
   * The status of an indicator or a group, such as {@code UP}; empty where there is none.
   *
   * @param path as below {@code /actuator/health}
   */
  Optional<String> status(String... path);
}
