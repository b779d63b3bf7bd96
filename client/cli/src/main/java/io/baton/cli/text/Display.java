package io.baton.cli.text;

import io.baton.tls.TerminalText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The width and color support of the output.
 *
 * @param columns the maximum line length, or 0 if there is no limit
 * @param coloured whether to use ANSI colors
 */
public record Display(int columns, boolean coloured) {
  /** The display for a file or a pipe: unlimited width and no colors. */
  public static final Display PLAIN = new Display(0, false);

  private static final Pattern PAINTED = Pattern.compile("\\e\\[[0-9]+m([A-Z][^\\e]*+)\\e\\[0m");

  /**
   * Escapes all control characters, except for line feeds and the colors that {@link #paint} adds.
   */
  public String escape(String text) {
    StringBuilder safe = new StringBuilder();
    int end = 0;
    for (Matcher word = PAINTED.matcher(text); word.find(); end = word.end()) {
      safe.append(TerminalText.escapeLines(text.substring(end, word.start())));
      safe.append(paint(TerminalText.escapeLines(word.group(1))));
    }
    return safe.append(TerminalText.escapeLines(text.substring(end))).toString();
  }

  /** Returns a copy with unlimited width. */
  public Display wide() {
    return new Display(0, coloured);
  }

  boolean isNarrowerThan(int width) {
    return columns > 0 && columns < width;
  }

  /** Colors a state word such as {@code ACTIVE} or {@code DOWN}. Returns other text unchanged. */
  public String paint(String word) {
    String colour = coloured ? colourOf(word) : "";
    return colour.isEmpty() ? word : colour + word + WrappedText.PLAIN;
  }

  private static String colourOf(String word) {
    return switch (word) {
      case "ACTIVE", "OK", "READY", "LEADER", "SUCCEEDED" -> WrappedText.GREEN;
      case "WARNING", "STARTING", "STOPPING", "SYNCING", "SUSPECT", "DELETING", "INTERRUPTED" ->
          WrappedText.YELLOW;
      case "DOWN", "UNHEALTHY", "UNKNOWN", "UNREACHABLE", "NO", "FAILED" -> WrappedText.RED;
      case "GONE", "PASSIVE", "SKIPPED" -> WrappedText.FAINT;
      default ->
          word.startsWith("REVOKED") || word.startsWith("RELEASING") ? WrappedText.YELLOW : "";
    };
  }
}
