package io.baton.coordinator.config;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Backups that a coordinator writes by itself.
 *
 * @param keep how many of its own it leaves in the directory
 */
public record BackupConfig(Path directory, Duration interval, int keep) {
  public BackupConfig {
    if (interval.compareTo(Duration.ofSeconds(1)) < 0) {
      throw new ConflictingSettingsException(
          "backup.interval must be at least 1s", "backup.interval");
    }
  }
}
