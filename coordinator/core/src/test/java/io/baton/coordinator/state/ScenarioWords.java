package io.baton.coordinator.state;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A parsed command line of a scenario. It consists of a verb, positional arguments, and {@code
 * name=value} options that override the values taken from the state.
 */
public final class ScenarioWords {
  private final String line;
  private final List<String> words;
  private final Map<String, String> options = new LinkedHashMap<>();

  public ScenarioWords(String line) {
    this.line = line;
    List<String> all = Arrays.asList(line.split(" +"));
    words = all.stream().filter(w -> !w.contains("=")).toList();
    all.stream()
        .filter(w -> w.contains("="))
        .map(w -> w.split("=", 2))
        .forEach(o -> options.put(o[0], o[1]));
  }

  String verb() {
    return words.get(0);
  }

  String word(int position) {
    if (position >= words.size()) {
      throw new IllegalArgumentException("too few arguments: " + line);
    }
    return words.get(position);
  }

  /** Returns the word at the given position, or the default if the line has too few words. */
  String wordOr(int position, String defaultValue) {
    return position < words.size() ? words.get(position) : defaultValue;
  }

  /** Returns the options whose names start with the prefix, keyed by the rest of the name. */
  Map<String, String> optionsWithPrefix(String prefix) {
    Map<String, String> found = new TreeMap<>();
    options.forEach((name, value) -> {
      if (name.startsWith(prefix)) {
        found.put(name.substring(prefix.length()), value);
      }
    });
    return found;
  }

  String option(String name, String defaultValue) {
    return options.getOrDefault(name, defaultValue);
  }

  long option(String name, long defaultValue) {
    return Long.parseLong(option(name, Long.toString(defaultValue)));
  }

  @Override
  public String toString() {
    return line;
  }
}
