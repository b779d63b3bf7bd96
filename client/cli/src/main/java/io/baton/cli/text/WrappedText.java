package io.baton.cli.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Measures, wraps and shortens text for a display of a given width. */
public final class WrappedText {
  static final String GREEN = "\u001b[32m";
  static final String YELLOW = "\u001b[33m";
  static final String RED = "\u001b[31m";
  static final String FAINT = "\u001b[2m";
  static final String PLAIN = "\u001b[0m";

  private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9]+m");
  private static final Pattern BREAK = Pattern.compile(" +");

  /** Matches one character as displayed, including its combining marks. */
  private static final Pattern CHARACTER = Pattern.compile("\\X");

  private static final int HANGING_INDENT = 2;

  private WrappedText() {}

  /** Returns the number of terminal columns that the text occupies, ignoring color codes. */
  static int width(String text) {
    String visible = text.indexOf('\u001b') < 0 ? text : COLOUR.matcher(text).replaceAll("");
    return visible.codePoints().map(WrappedText::width).sum();
  }

  /**
   * Returns 2 for wide characters such as Han, Kana and Hangul, 0 for combining marks, and
   * otherwise 1.
   */
  private static int width(int codePoint) {
    if (codePoint < 0x300) {
      return 1;
    }
    int type = Character.getType(codePoint);
    if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK) {
      return 0;
    }
    return Character.isIdeographic(codePoint)
            || (codePoint >= 0x1100 && codePoint <= 0x115f)
            || (codePoint >= 0x3000 && codePoint <= 0x30ff)
            || (codePoint >= 0xac00 && codePoint <= 0xd7a3)
            || (codePoint >= 0xff00 && codePoint <= 0xff60)
            || (codePoint >= 0x1f300 && codePoint <= 0x1faff)
        ? 2
        : 1;
  }

  /**
   * Wraps long lines, preferably at a run of several spaces, and otherwise between words.
   * Continuation lines are indented. A word that is longer than a line is not split.
   *
   * @param columns the maximum line length, or 0 to leave the text unchanged
   */
  public static String fit(String text, int columns) {
    return columns <= 0 || (width(text) <= columns && text.indexOf('\n') < 0)
        ? text
        : text.lines()
                .map(line -> String.join("\n", wrapLine(line, columns)))
                .collect(Collectors.joining("\n"))
            + (text.endsWith("\n") ? "\n" : "");
  }

  private static List<String> wrapLine(String line, int columns) {
    int indent = line.length() - line.stripLeading().length();
    List<String> lines = new ArrayList<>();
    String rest = line;
    while (width(rest) > columns) {
      int at = lastBreak(rest, columns, lines.isEmpty() ? indent : indent + HANGING_INDENT);
      if (at < 0) {
        break;
      }
      lines.add(rest.substring(0, at).stripTrailing());
      rest = " ".repeat(indent + HANGING_INDENT) + rest.substring(at).strip();
    }
    lines.add(rest);
    return lines;
  }

  /**
   * Returns the index at which to break the line so that its first part fits, or a negative value
   * if there is no place to break it.
   */
  private static int lastBreak(String line, int columns, int after) {
    int words = -1;
    int gap = -1;
    Matcher blanks = BREAK.matcher(line);
    while (blanks.find()) {
      if (blanks.start() <= after || blanks.end() == line.length()) {
        continue;
      }
      if (width(line.substring(0, blanks.start())) > columns) {
        // If the first word alone is too long, break after it rather than not at all.
        return gap >= 0 ? gap : words >= 0 ? words : blanks.start();
      }
      words = blanks.start();
      gap = blanks.end() - blanks.start() > 1 ? blanks.start() : gap;
    }
    return gap >= 0 ? gap : words;
  }

  /** Wraps the text to the given width, and returns the lines without indentation. */
  static List<String> words(String text, int columns) {
    return fit(text, columns).lines().map(String::strip).toList();
  }

  /** Shortens text that is too long by replacing its middle with {@code ..}. */
  static String shorten(String text, int columns) {
    if (width(text) <= columns) {
      return text;
    }
    int kept = Math.max(2, columns - 2);
    List<String> characters = CHARACTER.matcher(text).results().map(MatchResult::group).toList();
    String head = String.join("", takeFitting(characters, kept - kept / 2));
    List<String> tail = takeFitting(reversed(characters), kept - width(head));
    return head + ".." + String.join("", reversed(tail));
  }

  /** Returns the leading characters that fit into the given number of columns. */
  private static List<String> takeFitting(List<String> characters, int columns) {
    int count = 0;
    int used = 0;
    for (String character : characters) {
      used += width(character);
      if (used > columns) {
        break;
      }
      count++;
    }
    return characters.subList(0, count);
  }

  private static List<String> reversed(List<String> characters) {
    List<String> copy = new ArrayList<>(characters);
    Collections.reverse(copy);
    return copy;
  }
}
