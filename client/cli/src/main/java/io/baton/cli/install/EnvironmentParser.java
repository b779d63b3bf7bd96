package io.baton.cli.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the assignments in an environment file, by the rules of systemd's {@code EnvironmentFile=}.
 * As since systemd 254, a backslash does not continue a comment.
 */
final class EnvironmentParser {
  private static final String BLANKS = " \t";
  private static final String LINE_ENDS = "\r\n";

  /** A variable, and the range of its lines in the text. */
  record Assignment(String name, String value, int start, int end) {}

  private final String text;
  private int position;

  private EnvironmentParser(String text) {
    this.text = text;
  }

  static List<Assignment> parse(String text) {
    EnvironmentParser parser = new EnvironmentParser(text);
    List<Assignment> all = new ArrayList<>();
    while (parser.hasMore()) {
      parser.line().ifPresent(all::add);
    }
    return all;
  }

  private Optional<Assignment> line() {
    int start = position;
    skipBlanks();
    String stops = isAt("#;") ? LINE_ENDS : "=" + LINE_ENDS;
    String name = (take("=") ? "=" : "") + until(stops).stripTrailing();
    Optional<String> value = take("=") ? Optional.of(value()) : Optional.empty();
    position = Math.min(text.length(), position + (text.startsWith("\r\n", position) ? 2 : 1));
    return value.map(found -> new Assignment(name, found, start, position));
  }

  /** Quotes count only before the first unquoted character. */
  private String value() {
    StringBuilder value = new StringBuilder();
    while (true) {
      skipBlanks();
      if (take("'")) {
        value.append(until("'"));
        position++;
      } else if (take("\"")) {
        value.append(doubleQuoted());
        position++;
      } else {
        return value + unquoted();
      }
    }
  }

  private String doubleQuoted() {
    StringBuilder part = new StringBuilder(until("\"\\"));
    while (take("\\") && hasMore()) {
      if (!take("\n")) {
        part.append(isAt("\"\\`$") ? "" : "\\").append(text.charAt(position++));
      }
      part.append(until("\"\\"));
    }
    return part.toString();
  }

  private String unquoted() {
    StringBuilder part = new StringBuilder();
    while (true) {
      String plain = until("\\" + LINE_ENDS);
      if (!take("\\")) {
        return part + plain.stripTrailing();
      }
      part.append(plain);
      if (hasMore() && !take(LINE_ENDS)) {
        part.append(text.charAt(position++));
      }
    }
  }

  private String until(String stops) {
    StringBuilder part = new StringBuilder();
    while (hasMore() && !isAt(stops)) {
      part.append(text.charAt(position++));
    }
    return part.toString();
  }

  private void skipBlanks() {
    while (isAt(BLANKS)) {
      position++;
    }
  }

  private boolean take(String anyOf) {
    boolean found = isAt(anyOf);
    position += found ? 1 : 0;
    return found;
  }

  private boolean isAt(String anyOf) {
    return hasMore() && anyOf.indexOf(text.charAt(position)) >= 0;
  }

  private boolean hasMore() {
    return position < text.length();
  }
}
