package io.baton.coordinator.logs;

/**
 * How a coordinator logs from its start on.
 *
 * @param levels of the parts that are not to be as logback's own file has them
 * @param json one object a line, in the place of text
 */
public record LogConfig(LogLevels levels, boolean json) {}
