package io.baton.coordinator.logs;

/**
 * A coordinator's log settings at startup.
 *
 * @param levels overrides of the levels in logback's configuration file
 * @param json whether to write one JSON object per line instead of text
 * @param eventsPerSecond the most history events that are logged in one second
 */
public record LogConfig(LogLevels levels, boolean json, int eventsPerSecond) {
  public static final int DEFAULT_EVENTS_PER_SECOND = 200;
}
