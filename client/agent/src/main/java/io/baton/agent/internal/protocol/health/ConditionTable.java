package io.baton.agent.internal.protocol.health;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The conditions of one member. Each owner of evidence replaces its own conditions, under its key,
 * and only {@link Fitness} weighs them against each other.
 */
public final class ConditionTable {
  public static final String SERVICE = "service";
  public static final String REPLICA = "replica";
  public static final String RESYNC = "resync";

  /** The member's data may be outdated, because it has just begun or its membership has ended. */
  public static final Condition RESYNCING =
      new Condition(Source.DATA, Kind.STARTING, "resync in progress");

  private static final int MAX_REPORTED = 16;

  /** The worst comes first. Among equals, one with a text does, and then the order of the keys. */
  private static final Comparator<Condition> ORDER =
      Comparator.<Condition, Fitness>comparing(Fitness::of, Comparator.reverseOrder())
          .thenComparing(condition -> condition.text().isEmpty());

  /** In this order, the service's own reason precedes its replica's, and that those of checks. */
  private final Map<String, List<Condition>> byKey = new TreeMap<>(Comparator.reverseOrder());

  private final Map<String, String> notes = new TreeMap<>(Comparator.reverseOrder());
  private List<Condition> all = List.of();

  /** For each key that shows a failure: when the work last ran, according to that evidence. */
  private final Map<String, Long> workedAtByKey = new TreeMap<>();

  /** Returns the key whose conditions end when the lease has stopped. */
  public static String keyOfLease(long epoch) {
    return "lease " + epoch;
  }

  /** Replaces the key's conditions, whose source cannot tell when the work last ran. */
  public void set(String key, List<Condition> conditions) {
    set(key, conditions, WorkTimes.UNKNOWN);
  }

  /**
   * Replaces the key's conditions.
   *
   * @param workedAt the last success or sign of progress before the failure, if they show one
   */
  public void set(String key, List<Condition> conditions, long workedAt) {
    if (!conditions.equals(byKey.getOrDefault(key, List.of()))) {
      if (conditions.stream().anyMatch(ConditionTable::doubtsWork)) {
        workedAtByKey.put(key, workedAt);
      } else {
        workedAtByKey.remove(key);
      }
      byKey.put(key, conditions);
      byKey.values().removeIf(List::isEmpty);
      all =
          byKey.values().stream()
              .flatMap(List::stream)
              .distinct()
              .sorted(ORDER)
              .limit(MAX_REPORTED)
              .toList();
    }
  }

  /** Sets the key's only condition, or removes it if {@code present} is false. */
  public void setIf(String key, boolean present, Source source, Kind kind, String text) {
    set(key, present ? List.of(new Condition(source, kind, text)) : List.of());
  }

  /** Sets the condition that a readiness stands for. The reason for READY is only a note. */
  public void setReadiness(String key, Source source, Readiness readiness, String reason) {
    Kind kind = readiness == Readiness.UNHEALTHY ? Kind.FAILING : Kind.STARTING;
    setIf(key, readiness != Readiness.READY, source, kind, reason);
    notes.compute(key, (_, _) -> readiness == Readiness.READY && !reason.isEmpty() ? reason : null);
  }

  /** Returns the conditions, with the worst first. */
  public List<Condition> all() {
    return all;
  }

  /** Returns the fitness that the member would have without the conditions of some keys. */
  public Fitness fitnessWithout(Set<String> keys) {
    List<Condition> others = new ArrayList<>();
    for (Map.Entry<String, List<Condition>> entry : byKey.entrySet()) {
      if (!keys.contains(entry.getKey())) {
        others.addAll(entry.getValue());
      }
    }
    return Fitness.of(others);
  }

  /** A crash is an event with a time of its own, and its condition only delays the next try. */
  private static boolean doubtsWork(Condition condition) {
    return Fitness.of(condition).isUnhealthy() && condition.kind() != Kind.CRASHED;
  }

  /**
   * Returns when the work last ran according to the failures, which may be {@link
   * WorkTimes#UNKNOWN}, or {@link NanoTimes#NEVER} if there is no failure.
   */
  long lastWorkedAt() {
    return workedAtByKey.isEmpty() ? NanoTimes.NEVER : Collections.min(workedAtByKey.values());
  }

  /** Returns whether the work hangs or fails as a whole. With a failing check, it may still run. */
  boolean stopsWork() {
    return !workedAtByKey.isEmpty()
        && all.stream()
            .anyMatch(
                each -> Fitness.of(each) == Fitness.HUNG || each.is(Source.WORK, Kind.FAILING));
  }

  public boolean has(Source source) {
    return !all.isEmpty() && all.stream().anyMatch(condition -> condition.source() == source);
  }

  /** Returns what the service has said about a state that is no problem, or an empty string. */
  public String note() {
    return notes.isEmpty() ? "" : notes.values().iterator().next();
  }
}
