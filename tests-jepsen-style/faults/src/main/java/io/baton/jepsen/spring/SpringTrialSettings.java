package io.baton.jepsen.spring;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** What {@code scripts/spring-example} and {@code scripts/with-servers} pass to the trial. */
final class SpringTrialSettings {
  private SpringTrialSettings() {}

  static String variable(String name) {
    return required(name, System.getenv(name));
  }

  /** Returns the path in the system property {@code trial.NAME}. */
  static Path path(String name) {
    return Path.of(required("trial." + name, System.getProperty("trial." + name)));
  }

  private static String required(String name, @Nullable String value) {
    if (value == null) {
      throw new IllegalStateException(name + " is not set; run scripts/spring-example");
    }
    return value;
  }
}
