package io.baton.run.postgres.decision;

/**
 * Separates the recipe's own words from what a program has printed. The log gets the whole text,
 * and the cluster only the words before the quotation.
 *
 * <p>A quotation is part of the text, because texts pass through files and between processes.
 */
public final class Quotation {
  private static final String START = "; output: ";

  private Quotation() {}

  /** Returns the words followed by the output. Whatever is appended later is quoted too. */
  public static String of(String words, String output) {
    return words + START + output;
  }

  /** Returns the text without its quotation, as one line. */
  public static String remove(String text) {
    int start = text.indexOf(START);
    return (start < 0 ? text : text.substring(0, start)).replaceAll("\\s*\\R\\s*", " ");
  }

  public static boolean isIn(String text) {
    return text.contains(START);
  }
}
