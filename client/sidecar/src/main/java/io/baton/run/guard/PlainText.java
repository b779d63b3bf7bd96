package io.baton.run.guard;

import java.util.regex.Pattern;

/**
 * Converts a line of a program's output to plain text, for the log and the history. The guard's
 * class path has no other module of Baton, so it cannot use {@code TerminalText}.
 */
final class PlainText {
  /** Matches ECMA-48 sequences: CSI (colors, cursor), OSC (titles, links), and the short forms. */
  private static final Pattern SEQUENCE =
      Pattern.compile(
          "(?:\\e\\[|\\x9B)[0-?]*+[ -/]*+[@-~]?" + "|\\e][^\\a\\e\\n]*+\\a?" + "|\\e[ -/]*+[0-~]");

  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]");

  private PlainText() {}

  static String of(String line) {
    return CONTROL.matcher(SEQUENCE.matcher(line).replaceAll("")).replaceAll(" ").strip();
  }
}
