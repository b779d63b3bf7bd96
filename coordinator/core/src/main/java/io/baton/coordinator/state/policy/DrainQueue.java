package io.baton.coordinator.state.policy;

import java.util.Collections;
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

  /** Records that the group has a lease to give up. */
  void addWaiting(String group) {
    waiting.add(group);
  }

  /** Records that a lease of the group is moving, and has no started successor. */
  void addMoving(String group) {
    moving.add(group);
  }

  void addAttempt(String group, String host, Attempt attempt) {
    attempts
        .computeIfAbsent(attempt, first -> new TreeMap<>())
        .computeIfAbsent(host, first -> new TreeSet<>())
        .add(group);
  }

  void remove(String group) {
    waiting.remove(group);
    moving.remove(group);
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
    NavigableSet<String> others = takingTurns();
    others.remove(group);
    return others.size() < limit ? null : others.first();
  }

  /** Returns the waiting groups that have no {@link #blocker}. */
  NavigableSet<String> inTurn(int limit) {
    NavigableSet<String> taking = takingTurns();
    if (taking.size() != limit) {
      return taking.size() < limit ? waiting : Collections.emptyNavigableSet();
    }
    taking.retainAll(waiting);
    return taking;
  }

  /** Returns the groups that are moving, or settling on a host on which none has succeeded. */
  private NavigableSet<String> takingTurns() {
    TreeSet<String> groups = new TreeSet<>(moving);
    hosts(Attempt.SETTLING)
        .forEach(
            (host, settling) -> {
              if (!hosts(Attempt.SUCCEEDED).containsKey(host)) {
                groups.addAll(settling);
              }
            });
    return groups;
  }

  private Map<String, Set<String>> hosts(Attempt attempt) {
    return attempts.getOrDefault(attempt, Map.of());
  }
}
