package io.baton.cli.command;

import io.baton.files.Spelling;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What people type from habit, of other commands or by a slip, and what they mean. */
public final class ArgumentAliases {
  /** As word processors make it of two hyphens. */
  private static final Pattern DASHED = Pattern.compile("[\u2013\u2014]-?([a-z][a-z-]*)(=.*)?");

  /** How others call what a verb of ours does. */
  private static final Map<String, String> MEANT =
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
          Map.entry("restore", "snapshot restore"),
          Map.entry("show", "status"),
          Map.entry("show-config", "group describe"),
          Map.entry("uncordon", "undrain"),
          Map.entry("why", "explain"));

  private ArgumentAliases() {}

  /** The same command line in our words. */
  public static String[] translated(String... arguments) {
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

  /** {@code " (did you mean 'status'?)"}, or nothing. */
  static String suggestion(String word, Collection<String> verbs) {
    return Optional.ofNullable(MEANT.get(word))
        .or(() -> Spelling.nearest(word, verbs))
        .map(meant -> " (did you mean 'baton " + meant + "'?)")
        .orElse("");
  }

  /** What is wrong with an argument whose hyphens a word processor has joined; empty: nothing. */
  public static Optional<String> joinedHyphens(String... arguments) {
    for (int i = 0; i < arguments.length && !arguments[i].equals("--"); i++) {
      Matcher dashed = DASHED.matcher(arguments[i]);
      boolean isValue =
          i > 0 && arguments[i - 1].startsWith("-") && !arguments[i - 1].contains("=");
      if (dashed.matches() && !isValue) {
        return Optional.of(
            "'" + arguments[i] + "' has a dash where two hyphens belong: --" + dashed.group(1));
      }
    }
    return Optional.empty();
  }
}
