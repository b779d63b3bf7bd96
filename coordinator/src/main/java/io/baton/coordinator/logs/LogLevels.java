package io.baton.coordinator.logs;

import ch.qos.logback.classic.Level;
import io.baton.files.Quantities;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The log levels of some components, written like {@code debug} or {@code warn,raft=info}. Immutable.
 */
public record LogLevels(Map<LogComponent, Level> byPart) {
  /**
   * Sets no level for any component.
   */
  public static final LogLevels NONE = new LogLevels(Map.of());

  public LogLevels {
    Map<LogComponent, Level> sorted = new EnumMap<>(LogComponent.class);
    sorted.putAll(byPart);
    byPart = Collections.unmodifiableMap(sorted);
  }

  /**
   * Parses a list of levels. A level without a component applies to Baton itself.
   * @throws IllegalArgumentException if a component or level is unknown; the message names it
   */
  public static LogLevels parse(String text) {
    Map<LogComponent, Level> byPart = new EnumMap<>(LogComponent.class);
    for (String item : text.strip().replaceAll("\\s*[=:]\\s*", "=").split("[,;\\s]+", -1)) {
      if (!item.isEmpty()) {
        int sign = item.indexOf('=');
        byPart.put(
            sign < 0 ? LogComponent.BATON : part(item.substring(0, sign)),
            level(item.substring(sign + 1)));
      }
    }
    return new LogLevels(byPart);
  }

  private static LogComponent part(String word) {
    Map<String, LogComponent> parts = new LinkedHashMap<>();
    Stream.of(LogComponent.values()).forEach(part -> parts.put(part.word(), part));
    return word.equalsIgnoreCase("ratis") ? LogComponent.RAFT : Quantities.choice(word, parts);
  }

  private static Level level(String word) {
    Map<String, Level> levels = new LinkedHashMap<>();
    Stream.of(Level.OFF, Level.ERROR, Level.WARN, Level.INFO, Level.DEBUG, Level.TRACE)
        .forEach(level -> levels.put(word(level), level));
    return word.equalsIgnoreCase("warning") ? Level.WARN : Quantities.choice(word, levels);
  }

  private static String word(Level level) {
    return level.toString().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the name of a component's level, or an empty string if it is not set.
   */
  public String of(LogComponent part) {
    Level level = byPart.get(part);
    return level == null ? "" : word(level);
  }

  /**
   * Returns these levels, using the given defaults for the components that are not set here.
   */
  LogLevels over(LogLevels others) {
    Map<LogComponent, Level> both = new LinkedHashMap<>(others.byPart);
    both.putAll(byPart);
    return new LogLevels(both);
  }

  /**
   * Formats the levels so that {@link #parse} can read them.
   */
  public String text() {
    return byPart.keySet().stream()
        .map(part -> part.word() + "=" + of(part))
        .collect(Collectors.joining(","));
  }
}
