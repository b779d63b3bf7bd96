package io.baton.jepsen.torture;

import io.baton.jepsen.history.HistoryFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the violations that the checkers find. Not thread-safe. */
final class CheckerFindings {
  /** A violation, with its time in nanoseconds since the start of the run. */
  record Violation(String checker, String text, long at) {}

  private static final int MAX_PER_CHECKER = 50;

  private final HistoryFile history;
  private final List<Violation> violations = new ArrayList<>();
  private final Map<String, Integer> counts = new LinkedHashMap<>();
  private final Map<String, Integer> reportedSizes = new LinkedHashMap<>();

  CheckerFindings(HistoryFile history) {
    this.history = history;
  }

  void add(String checker, Collection<String> texts) {
    texts.forEach(text -> add(checker, text, System.nanoTime()));
  }

  /** Adds the entries that were appended to the named list since the previous call. */
  void addNew(String checker, String listName, List<String> all) {
    int before = reportedSizes.getOrDefault(listName, 0);
    add(checker, all.subList(before, all.size()));
    reportedSizes.put(listName, all.size());
  }

  void add(String checker, String text, long nanos) {
    int count = counts.merge(checker, 1, Integer::sum);
    if (count <= MAX_PER_CHECKER) {
      violations.add(new Violation(checker, text, history.sinceStart(nanos)));
      history.add("violation", nanos, Map.of("checker", checker, "text", text));
    }
  }

  /** Returns the number of violations that the checker has found. */
  int count(String checker) {
    return counts.getOrDefault(checker, 0);
  }

  boolean isEmpty() {
    return counts.isEmpty();
  }

  List<Violation> violations() {
    return List.copyOf(violations);
  }
}
