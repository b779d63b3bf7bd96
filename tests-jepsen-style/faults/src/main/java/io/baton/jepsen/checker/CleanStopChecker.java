package io.baton.jepsen.checker;

import io.baton.jepsen.cluster.AgentEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the stops that the history records as clean with what the members' processes reported:
 * onPassive must have run to its end without an interrupt. Not thread-safe.
 */
public final class CleanStopChecker {
  /** A few handovers can end without a recorded stop, because their holders were killed. */
  private static final int HANDOVERS_THAT_IMPLY_A_CLEAN_STOP = 20;

  private final Set<Long> clean = new HashSet<>();
  private final Map<String, Integer> counts = new TreeMap<>();

  /** Processes the next event of the history. */
  public void onEvent(ObservedEvent change) {
    switch (change.type()) {
      case "LEASE_RELEASE_REQUESTED" -> count("requested");
      case "LEASE_RELEASE_OVERDUE" -> count("interrupted");
      case "LEASE_RELEASE_STALLED" -> count("stalled");
      case "LEASE_RELEASE_ABORTED" -> count("aborted");
      case "LEASE_ENDED" -> {
        String stop = change.details().getOrDefault("stop", "");
        if (!stop.isEmpty()) {
          count(stop + " stops");
        }
        if (stop.equals("clean")) {
          clean.add(change.epoch());
        }
      }
      default -> {}
    }
  }

  private void count(String name) {
    counts.merge(name, 1, Integer::sum);
  }

  /** Returns the number of release requests, aborts, clean stops and forced stops, by name. */
  public Map<String, Integer> counts() {
    return new TreeMap<>(counts);
  }

  /** Returns the number of stops that were recorded as clean. */
  public int clean() {
    return clean.size();
  }

  /**
   * Returns whether the history has so many planned handovers that were neither aborted nor forced
   * that one of them must have ended with a clean stop. A short run may have none at all.
   */
  public boolean expectsCleanStop() {
    int undisturbed =
        counts.getOrDefault("requested", 0)
            - counts.getOrDefault("aborted", 0)
            - counts.getOrDefault("forced stops", 0);
    return undisturbed >= HANDOVERS_THAT_IMPLY_A_CLEAN_STOP;
  }

  /** Describes each stop of these processes that was interrupted, but recorded as clean. */
  public List<String> findViolations(List<ProcessLifetime> lifetimes) {
    List<String> violations = new ArrayList<>();
    for (ProcessLifetime lifetime : lifetimes) {
      for (AgentEvent event : lifetime.events()) {
        if (!event.detail("interrupted").isEmpty() && clean.contains(event.epoch())) {
          violations.add(
              "onPassive of %s was interrupted under epoch %d, but the history records a clean stop"
                  .formatted(lifetime.member(), event.epoch()));
        }
      }
    }
    return violations;
  }
}
