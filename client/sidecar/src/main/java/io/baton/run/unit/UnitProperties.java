package io.baton.run.unit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The properties of one unit, as {@code systemctl show} prints them. */
record UnitProperties(Map<String, List<String>> values) {
  private static final Pattern ARGUMENTS = Pattern.compile("argv\\[]=(.*) ; ignore_errors=");
  private static final Pattern REQUIRED_PROGRAM =
      Pattern.compile("^\\{ path=(.*?) ; argv.* ; ignore_errors=no");
  private static final Pattern TIME_PART = Pattern.compile("([0-9.]+)([a-z]+)");
  private static final Map<String, Long> UNIT_MILLIS =
      Map.of(
          "ms",
          1L,
          "s",
          1_000L,
          "min",
          60_000L,
          "h",
          3_600_000L,
          "d",
          86_400_000L,
          "w",
          604_800_000L,
          "month",
          2_629_800_000L,
          "y",
          31_557_600_000L);

  /** Parses the output for any number of units, which empty lines separate. */
  static List<UnitProperties> parse(String output) {
    List<UnitProperties> units = new ArrayList<>();
    for (String block : output.strip().split("\n\n", -1)) {
      Map<String, List<String>> values = new HashMap<>();
      block
          .lines()
          .map(line -> line.split("=", 2))
          .filter(parts -> parts.length == 2)
          .forEach(
              parts -> values.computeIfAbsent(parts[0], key -> new ArrayList<>()).add(parts[1]));
      units.add(new UnitProperties(values));
    }
    return units;
  }

  /** Returns a value, which is empty if the unit's type has no such property. */
  String get(String property) {
    return String.join(" ", values.getOrDefault(property, List.of()));
  }

  boolean is(String property, String value) {
    return get(property).equals(value);
  }

  boolean hasEnded() {
    return is("ActiveState", "inactive") || is("ActiveState", "failed");
  }

  boolean isChanging() {
    return get("ActiveState").endsWith("ing");
  }

  /** Returns whether this is a service that is "activating" for as long as it works. */
  boolean isBatchJob() {
    return is("Type", "oneshot")
        && !is("RemainAfterExit", "yes")
        && !is("ActiveState", "deactivating");
  }

  boolean hasJob() {
    return !get("Job").isEmpty();
  }

  /** Returns the longest of these time spans, such as "1min 30s". "infinity" counts as zero. */
  Duration longestFinite(String... properties) {
    return Duration.ofMillis(Stream.of(properties).mapToLong(this::millis).max().orElse(0));
  }

  private long millis(String property) {
    return (long)
        TIME_PART
            .matcher(get(property))
            .results()
            .mapToDouble(part ->
                Double.parseDouble(part.group(1)) * UNIT_MILLIS.getOrDefault(part.group(2), 0L))
            .sum();
  }

  /** Returns the unit's main name, even if it was requested by an alias. */
  String name() {
    return get("Id");
  }

  /** Returns the units that these dependencies name. systemd quotes a name with a backslash. */
  List<String> units(String... properties) {
    return Stream.of(properties)
        .flatMap(property -> Stream.of(get(property).split(" ", -1)))
        .filter(name -> !name.isEmpty())
        .map(name -> name.replace("\"", "").replace("\\\\", "\\"))
        .toList();
  }

  /** Returns the command lines of these properties. The output does not preserve their quotes. */
  List<String> commandLines(String... properties) {
    return find(ARGUMENTS, properties);
  }

  /** Returns the programs of these properties' commands, except for those that may fail. */
  List<String> requiredPrograms(String... properties) {
    return find(REQUIRED_PROGRAM, properties);
  }

  private List<String> find(Pattern pattern, String... properties) {
    return Stream.of(properties)
        .flatMap(property -> values.getOrDefault(property, List.of()).stream())
        .flatMap(value -> pattern.matcher(value).results())
        .map(match -> match.group(1))
        .toList();
  }
}
