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
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Set<String> workers = new TreeSet<>();
  private final List<String> overlaps = new ArrayList<>();

  synchronized void begin(String instance) {
    workers.add(instance);
    if (workers.size() > 1) {
      overlaps.add(workers.toString());
    }
  }

  synchronized void end(String instance) {
    workers.remove(instance);
  }

  synchronized List<String> overlaps() {
    return List.copyOf(overlaps);
  }

  synchronized List<String> workers() {
    return List.copyOf(workers);
  }

  /**
   * Waits until an instance that matches the predicate is working, and returns the first working
   * instance.
   */
  String awaitWorker(Predicate<String> matcher) {
    return await()
        .atMost(TIMEOUT)
        .until(this::workers, current -> current.stream().anyMatch(matcher))
        .get(0);
  }
}
