package io.baton.coordinator.state.policy;

import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The groups that are leaving one {@link DrainScope}, or waiting to, in the order of their names.
 */
final class DrainQueue {
  /** What has become of a group's move to a host. */
  enum Attempt {
    SETTLING,
    SUCCEEDED,
    FAILED
  }

  private final TreeSet<String> waiting = new TreeSet<>();
  private final TreeSet<String> moving = new TreeSet<>();

  /** The groups by attempt and host. No set or inner map is empty. */
  private final Map<Attempt, Map<String, Set<String>>> attempts = new EnumMap<>(Attempt.class);

  /** The groups that are moving, or settling on a host that is not among the proven ones. */
  private final TreeSet<String> takingTurns = new TreeSet<>();

  /** The hosts on which a move had succeeded when the turns were last read. */
  private Set<String> provenHosts = Set.of();

  /** Records that the group has a lease to give up. */
  void addWaiting(String group) {
    waiting.add(group);
  }

  /** Records that a lease of the group is moving, and has no started successor. */
  void addMoving(String group) {
    moving.add(group);
    takingTurns.add(group);
  }

  void addAttempt(String group, String host, Attempt attempt) {
    attempts
        .computeIfAbsent(attempt, first -> new TreeMap<>())
        .computeIfAbsent(host, first -> new TreeSet<>())
        .add(group);
    if (attempt == Attempt.SETTLING && !provenHosts.contains(host)) {
      takingTurns.add(group);
    }
  }

  void remove(String group) {
    waiting.remove(group);
    moving.remove(group);
    takingTurns.remove(group);
    for (Map<String, Set<String>> hosts : attempts.values()) {
      hosts.values().forEach(groups -> groups.remove(group));
      hosts.values().removeIf(Set::isEmpty);
    }
    attempts.values().removeIf(Map::isEmpty);
  }

  boolean isEmpty() {
    return waiting.isEmpty() && moving.isEmpty() && attempts.isEmpty();
  }

  boolean hasOnlyFailed(String host) {
    return hosts(Attempt.FAILED).containsKey(host) && !hosts(Attempt.SUCCEEDED).containsKey(host);
  }

  /**
   * Returns the first other group with a turn if at least {@code limit} others have one, or null.
   */
  @Nullable String blocker(String group, int limit) {
    NavigableSet<String> taking = takingTurns();
    if (taking.size() - (taking.contains(group) ? 1 : 0) < limit) {
      return null;
    }
    return taking.first().equals(group) ? taking.higher(group) : taking.first();
  }

  /** Returns the first waiting group after the given name that has no {@link #blocker}, or null. */
  @Nullable String nextInTurn(String after, int limit) {
    NavigableSet<String> taking = takingTurns();
    if (taking.size() != limit) {
      return taking.size() < limit ? waiting.higher(after) : null;
    }
    String next = waiting.higher(after);
    while (next != null && !taking.contains(next)) {
      String candidate = taking.higher(next);
      next = candidate == null ? null : waiting.ceiling(candidate);
    }
    return next;
  }

  private NavigableSet<String> takingTurns() {
    if (!provenHosts.equals(hosts(Attempt.SUCCEEDED).keySet())) {
      provenHosts = Set.copyOf(hosts(Attempt.SUCCEEDED).keySet());
      takingTurns.clear();
      takingTurns.addAll(moving);
      hosts(Attempt.SETTLING)
          .forEach((host, settling) -> {
            if (!provenHosts.contains(host)) {
              takingTurns.addAll(settling);
            }
          });
    }
    return takingTurns;
  }

  private Map<String, Set<String>> hosts(Attempt attempt) {
    return attempts.getOrDefault(attempt, Map.of());
  }
}
