package io.baton.spring;

import java.util.Optional;

/**
 * Reads the application's health from Actuator. Each starter provides an implementation for its
 * version of Spring Boot.
 */
@FunctionalInterface
public interface ApplicationHealth {
  /**
   * Returns the status of a health indicator or a health group.
   *
   * @param path the path segments below {@code /actuator/health}
   * @return the status code, such as {@code UP}, or empty if nothing exists at that path
   */
  Optional<String> status(String... path);
}
