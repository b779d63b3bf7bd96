package io.baton.cli.output;

import java.util.regex.Pattern;

/**
 * Escapes the characters that JSON allows in a string, but that a terminal would interpret. The
 * JSON value stays the same.
 */
final class JsonEscapes {
  private static final Pattern CONTROLS =
      Pattern.compile("[\\x7F-\\x9F\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

  private JsonEscapes() {}

  static String escapeControls(String json) {
    return CONTROLS
        .matcher(json)
        .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
  }
}
