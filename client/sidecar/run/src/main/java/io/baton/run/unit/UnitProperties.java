package io.baton.run.unit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The properties of one unit, as {@code systemctl show} prints them. */
record UnitProperties(Map<String, List<String>> values) {
  private static final Pattern ARGUMENTS = Pattern.compile("argv\\[]=(.*) ; ignore_errors=");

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
    return Stream.of(properties)
        .flatMap(property -> values.getOrDefault(property, List.of()).stream())
        .flatMap(value -> ARGUMENTS.matcher(value).results())
        .map(match -> match.group(1))
        .toList();
  }
}
