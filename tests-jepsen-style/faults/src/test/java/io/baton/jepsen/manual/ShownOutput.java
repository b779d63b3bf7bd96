package io.baton.jepsen.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The output that a page shows for a command. */
record ShownOutput(String text) {
  /** Matches the words that differ between runs: numbers, time units and the example host name. */
  private static final Pattern VARYING = Pattern.compile(".*\\d.*|m?s\\W?|vm|\\.\\.\\.|");

  private static final Pattern SPACES = Pattern.compile("\\s+");

  /**
   * Returns the first shown line that the actual output lacks. The output may have more lines and
   * columns, and its rows may be in another order.
   */
  Optional<String> missingFrom(String actual) {
    List<List<String>> unmatched = new ArrayList<>(actual.lines().map(ShownOutput::words).toList());
    for (String line : text.lines().filter(shown -> !words(shown).isEmpty()).toList()) {
      Optional<List<String>> match =
          unmatched.stream().filter(words -> words.containsAll(words(line))).findFirst();
      if (match.isEmpty()) {
        return Optional.of(line);
      }
      unmatched.remove(match.get());
    }
    return Optional.empty();
  }

  private static List<String> words(String line) {
    return SPACES.splitAsStream(line).filter(VARYING.asMatchPredicate().negate()).toList();
  }
}
