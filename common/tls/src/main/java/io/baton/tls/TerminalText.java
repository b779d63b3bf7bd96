package io.baton.tls;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Makes untrusted text safe for terminals and logs. It treats as control characters the 7-bit and
 * 8-bit controls except for the tab, the line separators, and the overrides of the writing
 * direction.
 */
public final class TerminalText {
  /** Matches ECMA-48 sequences: CSI (colors, cursor), OSC (titles, links), and the short forms. */
  private static final Pattern SEQUENCE =
      Pattern.compile(
          "(?:\\e\\[|\\x9B)[0-?]*+[ -/]*+[@-~]?" + "|\\e][^\\a\\e\\n]*+\\a?" + "|\\e[ -/]*+[0-~]");

  private TerminalText() {}

  /**
   * Returns the text on one line, with escapes that are also valid in double-quoted strings of JSON
   * and YAML.
   */
  public static String escape(String text) {
    return escapeControls(text, false);
  }

  /** Escapes like {@link #escape}, but keeps line feeds. */
  public static String escapeLines(String text) {
    return escapeControls(text.replace(System.lineSeparator(), "\n"), true);
  }

  /** Removes colors and other escape sequences from a program's output. */
  public static String withoutSequences(String output) {
    return SEQUENCE.matcher(output).replaceAll("");
  }

  private static String escapeControls(String text, boolean keepLines) {
    StringBuilder escaped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\n') {
        escaped.append(keepLines ? "\n" : "\\n");
      } else if (isControl(c)) {
        escaped.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }

  private static boolean isControl(char c) {
    return (Character.isISOControl(c) && c != '\t')
        || (c >= 0x2028 && c <= 0x202e)
        || (c >= 0x2066 && c <= 0x2069);
  }
}
