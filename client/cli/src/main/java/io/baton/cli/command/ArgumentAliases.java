package io.baton.cli.command;

import io.baton.files.Spelling;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Handles common mistakes on the command line: subcommand names from other tools, alternative
 * spellings of help and version, and typographic dashes.
 */
public final class ArgumentAliases {
  /** Matches an option whose two hyphens a word processor has replaced with a dash. */
  private static final Pattern DASHED = Pattern.compile("[\u2013\u2014]-?([a-z][a-z-]*)(=.*)?");

  /** Maps subcommand names from other tools to their Baton equivalents. */
  private static final Map<String, String> EQUIVALENTS =
      Map.ofEntries(
          Map.entry("auth", "access"),
          Map.entry("backup", "snapshot save"),
          Map.entry("config", "server --check"),
          Map.entry("cordon", "drain"),
          Map.entry("create", "group create"),
          Map.entry("delete", "group delete"),
          Map.entry("describe", "group describe"),
          Map.entry("diff", "group diff"),
          Map.entry("edit", "group edit"),
          Map.entry("edit-config", "group edit"),
          Map.entry("endpoint", "coordinator list"),
          Map.entry("events", "history"),
          Map.entry("failback", "switchover"),
          Map.entry("get", "groups"),
          Map.entry("health", "status --check"),
          Map.entry("leader", "leases"),
          Map.entry("list", "status"),
          Map.entry("log", "history"),
          Map.entry("logs", "history"),
          Map.entry("ls", "status"),
          Map.entry("nodes", "members"),
          Map.entry("promote", "switchover"),
          Map.entry("ps", "members"),
          Map.entry("reinit", "reclone"),
          Map.entry("restore", "snapshot restore"),
          Map.entry("show", "status"),
          Map.entry("show-config", "group describe"),
          Map.entry("uncordon", "undrain"),
          Map.entry("why", "explain"));

  private ArgumentAliases() {}

  /**
   * Rewrites {@code help} as {@code --help}, and {@code --version} and its short forms as {@code
   * version}.
   */
  public static String[] translate(String... arguments) {
    String first = arguments.length == 0 ? "" : arguments[0];
    return switch (first) {
      case "help" ->
          Stream.concat(Arrays.stream(arguments).skip(1), Stream.of("--help"))
              .toArray(String[]::new);
      case "--version", "-V", "-v" ->
          Stream.concat(Stream.of("version"), Arrays.stream(arguments).skip(1))
              .toArray(String[]::new);
      default -> arguments;
    };
  }

  /**
   * Returns a hint such as {@code " (did you mean 'status'?)"}, or an empty string if no subcommand
   * is similar.
   */
  static String suggestion(String word, Collection<String> subcommands) {
    return Optional.ofNullable(EQUIVALENTS.get(word))
        .or(() -> Spelling.nearest(word, subcommands))
        .map(suggested -> " (did you mean 'baton " + suggested + "'?)")
        .orElse("");
  }

  /**
   * Returns an error message if an option starts with a typographic dash instead of two hyphens.
   */
  public static Optional<String> findTypographicDash(String... arguments) {
    for (int i = 0; i < arguments.length && !arguments[i].equals("--"); i++) {
      Matcher dashed = DASHED.matcher(arguments[i]);
      boolean isValue =
          i > 0 && arguments[i - 1].startsWith("-") && !arguments[i - 1].contains("=");
      if (dashed.matches() && !isValue) {
        return Optional.of(
            "'"
                + arguments[i]
                + "' starts with a dash instead of two hyphens; use --"
                + dashed.group(1));
      }
    }
    return Optional.empty();
  }
}
