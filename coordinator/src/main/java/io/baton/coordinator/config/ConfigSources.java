package io.baton.coordinator.config;

import java.util.Map;

/**
 * Where a configuration comes from.
 *
 * @param fileName as it appears in messages
 * @param text the file's content
 * @param environment variables by name
 * @param flags by key, without the dashes
 * @param hostname the node's id where none is set and a coordinator is called that
 * @param places what the file's paths are relative to
 */
public record ConfigSources(
    String fileName,
    String text,
    Map<String, String> environment,
    Map<String, String> flags,
    String hostname,
    DataPath.Places places) {}
