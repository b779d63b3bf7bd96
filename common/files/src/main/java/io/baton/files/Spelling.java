package io.baton.files;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Matches misspelled or differently styled words against a list of known words. */
public final class Spelling {
  private static final int MAX_DISTANCE = 3;
  private static final Pattern SEPARATOR = Pattern.compile("[-_.\\s]");

  private Spelling() {}

  /**
   * Returns the known word that matches when case and separators are ignored: {@code data_dir},
   * {@code dataDir} and {@code DATA-DIR} all match {@code data-dir}.
   */
  public static Optional<String> find(String word, Collection<String> known) {
    if (known.contains(word)) {
      return Optional.of(word);
    }
    String letters = letters(word);
    return letters.isEmpty()
        ? Optional.empty()
        : known.stream().filter(k -> letters(k).equals(letters)).findFirst();
  }

  private static String letters(String word) {
    return SEPARATOR.matcher(word.toLowerCase(Locale.ROOT)).replaceAll("");
  }

  /** Returns {@code " (did you mean 'x'?)"}, or an empty string if no known word is similar. */
  public static String suggestion(String word, Collection<String> known) {
    return nearest(word, known).map(k -> " (did you mean '" + k + "'?)").orElse("");
  }

  /**
   * Returns the known word with the smallest edit distance, if that distance is small for a word of
   * its length.
   */
  public static Optional<String> nearest(String word, Collection<String> known) {
    return known.stream()
        .filter(k -> Math.abs(word.length() - k.length()) <= MAX_DISTANCE)
        .filter(k -> distance(word, k) <= Math.min(MAX_DISTANCE, Math.max(1, k.length() / 2)))
        .min(Comparator.comparingInt((String k) -> distance(word, k)).thenComparing(k -> k));
  }

  /** Computes the Levenshtein distance, one row at a time. */
  private static int distance(String a, String b) {
    int[] row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int substituted = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(substituted, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[b.length()];
  }
}
