package io.baton.cli;

import io.baton.cli.spec.SpecFile;
import io.baton.files.InvalidSettingsException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Verifies that the group files of every release are still accepted. The test discovers the valid
 * keys and values from the errors for an unknown one.
 */
class ReleasedGroupFileTest {
  private static final String UNKNOWN = "no-such-word-at-all";

  private final Set<String> offered = new TreeSet<>();

  @Test
  void everyReleasedKeyAndValueIsStillAccepted() throws IOException {
    for (String key : alternativesInError(UNKNOWN + ": 1", "valid keys: ")) {
      offered.add("key " + key);
      alternativesInError(key + ": " + UNKNOWN, " is not one of ")
          .forEach(word -> offered.add("key " + key + ": " + word));
    }
    alternativesInError("members: {m: {" + UNKNOWN + ": 1}}", "valid keys: ")
        .forEach(key -> offered.add("key " + key));
    alternativesInError("checks: {c: {" + UNKNOWN + ": 1}}", "valid keys: ")
        .forEach(key -> offered.add("key " + key));
    Released.assertKept("groups.txt", offered);
  }

  private static List<String> alternativesInError(String setting, String marker) {
    try {
      SpecFile.read("file", "group: g\n" + setting, Map.of());
      return List.of();
    } catch (InvalidSettingsException refusal) {
      return refusal.mistakes().stream()
          .filter(problem -> problem.contains(marker))
          .map(problem -> problem.substring(problem.indexOf(marker) + marker.length()))
          .flatMap(words -> List.of(words.split(", ")).stream())
          .toList();
    }
  }
}
