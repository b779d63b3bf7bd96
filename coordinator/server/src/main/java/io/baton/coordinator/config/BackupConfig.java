package io.baton.coordinator.config;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Settings for the backups that a coordinator writes automatically.
 *
 * @param keep the number of its own backups that the coordinator retains in the directory
 */
public record BackupConfig(Path directory, Duration interval, int keep) {
  static final int KEEP = 48;

  /** The data directory's disk was not sized for backups, and must not fill up. */
  static final int KEEP_IN_DATA_DIRECTORY = 3;

  public BackupConfig {
    if (interval.compareTo(Duration.ofSeconds(1)) < 0) {
      throw new ConflictingSettingsException(
          "backup.interval must be at least 1s", "backup.interval");
    }
  }
}
