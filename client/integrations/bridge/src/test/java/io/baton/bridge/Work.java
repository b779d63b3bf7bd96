package io.baton.bridge;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What only one instance may do at a time; notes where two did. Thread-safe. */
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

  /** Returns the one that is. */
  String awaitAtWork(Predicate<String> wanted) {
    return await()
        .atMost(PATIENCE)
        .until(this::atWork, now -> now.stream().anyMatch(wanted))
        .get(0);
  }
}
