package io.baton.bridge;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Models work that only one instance may do at a time, and records every overlap. Thread-safe. */
final class Work {
  static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Set<String> atWork = new TreeSet<>();
  private final List<String> overlaps = new ArrayList<>();

  synchronized void begin(String instance) {
    atWork.add(instance);
    if (atWork.size() > 1) {
      overlaps.add(atWork.toString());
    }
  }

  synchronized void end(String instance) {
    atWork.remove(instance);
  }

  synchronized List<String> overlaps() {
    return List.copyOf(overlaps);
  }

  synchronized List<String> atWork() {
    return List.copyOf(atWork);
  }

  /**
   * Waits until an instance that matches the predicate is working, and returns the first working
   * instance.
   */
  String awaitAtWork(Predicate<String> wanted) {
    return await()
        .atMost(PATIENCE)
        .until(this::atWork, now -> now.stream().anyMatch(wanted))
        .get(0);
  }
}
