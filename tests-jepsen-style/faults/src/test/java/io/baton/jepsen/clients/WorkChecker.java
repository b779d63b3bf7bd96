package io.baton.jepsen.clients;

import io.baton.jepsen.clients.WorkLog.Line;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds overlapping work and repeated due times in a {@link WorkLog}. */
final class WorkChecker {
  private WorkChecker() {}

  /** Two holders overlap if the first writes a line after the second has begun. */
  static List<String> violations(List<Line> lines) {
    List<String> violations = new ArrayList<>();
    Set<List<String>> holders = new HashSet<>();
    Map<String, Line> newest = new HashMap<>();
    Map<List<String>, Line> runs = new HashMap<>();
    for (Line line : lines) {
      if (holders.add(List.of(line.kind(), line.holder()))) {
        newest.put(line.kind(), line);
        Line earlier = line.isRun() ? runs.put(List.of(line.kind(), line.detail()), line) : null;
        if (earlier != null) {
          violations.add("repeated due time: " + line + " after " + earlier);
        }
      } else if (!newest.getOrDefault(line.kind(), line).holder().equals(line.holder())) {
        violations.add("overlap: " + line + " after " + newest.get(line.kind()));
      }
    }
    return violations.stream().distinct().toList();
  }
}
