package io.baton.run.postgres.decision;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares the settings that would change what a database promises if a standby took over. */
public final class SettingDifferences {
  /** The settings whose values must be equal. */
  public static final List<String> EQUAL =
      List.of(
          "archive_mode",
          "fsync",
          "full_page_writes",
          "shared_preload_libraries",
          "ssl",
          "synchronous_commit",
          "track_commit_timestamp",
          "wal_level");

  /**
   * The settings that may name a node's own paths, so that it only matters whether they are set.
   */
  public static final List<String> PRESENT = List.of("archive_command", "archive_library");

  private SettingDifferences() {}

  /**
   * Returns a warning, or an empty string. Both texts have lines of the form {@code name=value}.
   */
  public static String describe(String standby, String primary) {
    Map<String, String> other = parse(primary);
    String differences =
        parse(standby).entrySet().stream()
            .filter(own -> !other.getOrDefault(own.getKey(), own.getValue()).equals(own.getValue()))
            .map(own ->
                "%s is '%s' here, but '%s' on the primary"
                    .formatted(own.getKey(), own.getValue(), other.get(own.getKey())))
            .collect(Collectors.joining(", "));
    return differences.isEmpty() ? "" : "a promotion would change settings: " + differences;
  }

  private static Map<String, String> parse(String text) {
    Map<String, String> settings = new TreeMap<>();
    text.lines()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> settings.put(pair[0], pair[1]));
    return settings;
  }
}
