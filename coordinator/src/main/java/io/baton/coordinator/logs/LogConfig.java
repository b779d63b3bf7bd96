package io.baton.coordinator.logs;

/**
 * A coordinator's log settings at startup.
 *
 * @param levels overrides of the levels in logback's configuration file
 * @param json whether to write one JSON object per line instead of text
 */
public record LogConfig(LogLevels levels, boolean json) {}
