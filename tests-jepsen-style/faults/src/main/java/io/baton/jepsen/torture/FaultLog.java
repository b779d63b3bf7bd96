package io.baton.jepsen.torture;

import io.baton.jepsen.history.HistoryFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records every injected fault. Not thread-safe. */
final class FaultLog {
  /** A fault, with its times in nanoseconds since the start of the run. */
  record LoggedFault(String name, String detail, long from, long until) {}

  private static final int MIN_FAILED_ATTEMPTS = 3;

  private final HistoryFile history;
  private final List<LoggedFault> faults = new ArrayList<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private final Map<String, Integer> failedAttempts = new TreeMap<>();

  FaultLog(HistoryFile history) {
    this.history = history;
  }

  /** Records that a nemesis could not inject its fault into the target that it picked. */
  void recordFailedAttempt(String name) {
    failedAttempts.merge(name, 1, Integer::sum);
  }

  /** Returns whether a nemesis has neither injected a fault nor proved to be ineffective. */
  boolean isPending(String name) {
    return !counts.containsKey(name) && failedAttempts.getOrDefault(name, 0) < MIN_FAILED_ATTEMPTS;
  }

  /** Describes each nemesis that was selected several times but never injected a fault. */
  List<String> findIneffectiveNemeses() {
    return failedAttempts.entrySet().stream()
        .filter(
            kind -> kind.getValue() >= MIN_FAILED_ATTEMPTS && !counts.containsKey(kind.getKey()))
        .map(kind ->
            kind.getKey()
                + " was selected "
                + kind.getValue()
                + " times but never injected a fault")
        .toList();
  }

  void recordStart(String name, String detail, long nanos) {
    counts.merge(name, 1, Integer::sum);
    history.add("fault", nanos, Map.of("name", name, "detail", detail, "is", "begun"));
  }

  void recordEnd(String name, String detail, long fromNanos, long untilNanos) {
    faults.add(
        new LoggedFault(
            name, detail, history.sinceStart(fromNanos), history.sinceStart(untilNanos)));
    history.add("fault", untilNanos, Map.of("name", name, "detail", detail, "is", "ended"));
  }

  List<LoggedFault> faults() {
    return List.copyOf(faults);
  }

  /** Returns the total number of faults. */
  long count() {
    return counts.values().stream().mapToLong(n -> n).sum();
  }

  /** Returns the number of faults for each nemesis. */
  Map<String, Integer> counts() {
    return new TreeMap<>(counts);
  }
}
