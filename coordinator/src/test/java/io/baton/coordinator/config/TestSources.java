package io.baton.coordinator.config;

import java.nio.file.Path;
import java.util.Map;

/** Sources of a file in {@code /etc/baton}, read by a process that was started in {@code /run}. */
public final class TestSources {
  private TestSources() {}

  /** With no directory there yet. */
  public static ConfigSources of(
      String text, Map<String, String> environment, Map<String, String> flags, String hostname) {
    DataPath.Places places =
        new DataPath.Places(
            Path.of("/home/baton"), Path.of("/etc/baton"), Path.of("/run"), path -> false);
    return new ConfigSources("baton.yaml", text, environment, flags, hostname, places);
  }
}
