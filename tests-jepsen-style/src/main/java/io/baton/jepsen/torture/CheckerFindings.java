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
  record Breach(String checker, String text, long at) {}

  private static final int MOST_OF_A_KIND = 50;

  private final HistoryFile history;
  private final List<Breach> violations = new ArrayList<>();
  private final Map<String, Integer> counts = new LinkedHashMap<>();
  private final Map<String, Integer> told = new LinkedHashMap<>();

  CheckerFindings(HistoryFile history) {
    this.history = history;
  }

  void add(String checker, Collection<String> wrong) {
    wrong.forEach(text -> add(checker, text, System.nanoTime()));
  }

  /** Adds the entries that were appended to the named list since the previous call. */
  void addNew(String checker, String list, List<String> all) {
    int before = told.getOrDefault(list, 0);
    add(checker, all.subList(before, all.size()));
    told.put(list, all.size());
  }

  void add(String checker, String text, long nanos) {
    int count = counts.merge(checker, 1, Integer::sum);
    if (count <= MOST_OF_A_KIND) {
      violations.add(new Breach(checker, text, history.since(nanos)));
      history.add("violation", nanos, Map.of("checker", checker, "text", text));
    }
  }

  /** Returns the number of violations that the checker has found. */
  int count(String checker) {
    return counts.getOrDefault(checker, 0);
  }

  boolean none() {
    return counts.isEmpty();
  }

  List<Breach> violations() {
    return List.copyOf(violations);
  }
}
