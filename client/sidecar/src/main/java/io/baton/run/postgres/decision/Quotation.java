package io.baton.run.postgres.decision;

import java.util.List;

/**
 * Separates the recipe's own words from what a program has printed. The log gets the whole text,
 * and the cluster only the words before the quotation.
 *
 * <p>A quotation is part of the text, because texts pass through files and between processes.
 */
public final class Quotation {
  private static final String START = "; output: ";

  /** Common causes as PostgreSQL and the C library word them. As constants, they hold no secret. */
  private static final List<String> KNOWN_CAUSES =
      List.of(
          "too many clients",
          "connection slots are reserved",
          "authentication failed",
          "no password supplied",
          "no pg_hba.conf entry",
          "pg_hba.conf rejects",
          "No space left on device",
          "Permission denied",
          "Connection refused",
          "timeout expired");

  private Quotation() {}

  /**
   * Returns the words followed by the output. A known cause in the output is added to the words.
   * Whatever is appended later is quoted too.
   */
  public static String of(String words, String output) {
    String cause =
        KNOWN_CAUSES.stream()
            .filter(output::contains)
            .findFirst()
            .map(known -> " (" + known + ")")
            .orElse("");
    return words + cause + START + output;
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
