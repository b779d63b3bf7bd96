package io.baton.prove;

/**
 * Replaces text while ignoring whitespace, so that line breaks and indentation do not affect a
 * match.
 */
final class LooseText {
  private LooseText() {}

  /**
   * Replaces the only occurrence of {@code before} in {@code text} with {@code after}.
   *
   * @throws IllegalArgumentException if {@code before} does not occur exactly once
   */
  static String replaceOnce(String text, String before, String after) {
    String withoutWhitespace = withoutWhitespace(text);
    String wanted = withoutWhitespace(before);
    int at = withoutWhitespace.indexOf(wanted);
    if (wanted.isEmpty() || at < 0 || withoutWhitespace.indexOf(wanted, at + 1) >= 0) {
      throw new IllegalArgumentException(
          "the text to replace "
              + (at < 0 ? "was not found" : "occurs more than once")
              + ":\n"
              + before);
    }
    return text.substring(0, position(text, at))
        + after.strip()
        + text.substring(position(text, at + wanted.length() - 1) + 1);
  }

  private static String withoutWhitespace(String text) {
    return text.replaceAll("\\s+", "");
  }

  /**
   * Returns the index of the non-whitespace character that is preceded by the given number of
   * non-whitespace characters.
   */
  private static int position(String text, int before) {
    int position = 0;
    for (int left = before; left > 0 || Character.isWhitespace(text.charAt(position)); position++) {
      left -= Character.isWhitespace(text.charAt(position)) ? 0 : 1;
    }
    return position;
  }
}
