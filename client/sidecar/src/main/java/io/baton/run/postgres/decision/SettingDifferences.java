package io.baton.run.postgres.decision;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

  /** The settings that decide which clients the server admits, except {@code ssl}. */
  public static final List<String> ACCESS =
      List.of(
          "default_transaction_read_only",
          "listen_addresses",
          "ssl_ca_file",
          "ssl_min_protocol_version");

  private SettingDifferences() {}

  /**
   * Returns a warning, or an empty string. Both texts have lines of the form {@code name=value}.
   */
  public static String describe(String standby, String primary) {
    return describe(
        standby,
        primary,
        "a promotion would change settings: ",
        each -> !ACCESS.contains(each.name()) && !each.locksOut());
  }

  /** Like {@link #describe}, for the differences that would lock clients out. */
  public static String describeLockout(String standby, String primary) {
    boolean hasTls = "on".equals(parse(primary).get("ssl"));
    return describe(
        standby,
        primary,
        AccessDifferences.LOCKOUT,
        each -> each.locksOut() && (hasTls || !each.name().startsWith("ssl")));
  }

  private static String describe(
      String standby, String primary, String prefix, Predicate<Difference> selected) {
    Map<String, String> other = parse(primary);
    String differences =
        parse(standby).entrySet().stream()
            .map(own ->
                new Difference(
                    own.getKey(), own.getValue(), other.getOrDefault(own.getKey(), own.getValue())))
            .filter(each -> !each.here().equals(each.there()) && selected.test(each))
            .map(each ->
                "%s is '%s' here, but '%s' on the primary"
                    .formatted(each.name(), each.here(), each.there()))
            .collect(Collectors.joining(", "));
    return differences.isEmpty() ? "" : prefix + differences;
  }

  private record Difference(String name, String here, String there) {
    boolean locksOut() {
      return switch (name) {
        case "default_transaction_read_only" -> here.equals("on");
        case "ssl" -> here.equals("off");
        case "ssl_ca_file" -> here.isEmpty();
        case "ssl_min_protocol_version" -> here.compareTo(there) > 0;
        // Each node may name its own addresses.
        case "listen_addresses" -> isLocal(here) && !isLocal(there);
        default -> false;
      };
    }

    private static boolean isLocal(String addresses) {
      return Stream.of(addresses.split(",", -1))
          .allMatch(address -> address.strip().matches("|localhost|::1|127\\.[0-9.]+"));
    }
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
