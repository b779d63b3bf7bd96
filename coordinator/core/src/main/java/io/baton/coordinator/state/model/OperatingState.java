package io.baton.coordinator.state.model;

import io.baton.coordinator.state.LeaseEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a group's state that results from operator commands and failures, as opposed to its
 * spec.
 *
 * <p>The <em>flap budget</em> is the number of failovers allowed within the flap window. A failover
 * is <em>counted</em> against it when the first slot of the failed session is granted again.
 *
 * @param pause the group's pause, or null if it is not paused
 * @param flappingSince the revision at which the group exhausted its flap budget, or 0 if it has
 *     not
 * @param failovers the revisions of the failovers that count against the flap budget
 * @param counted the failovers that have been counted and are still in progress; maps the failed
 *     session to the revision at which the first of its slots was granted again
 * @param drained the drained members by id, including those that have left
 * @param withheld the failovers that were withheld in observe mode; none in other modes
 * @param failures the number of failures of each member since the group last had a flap window
 *     without any; a failure counts twice if the process kept running. Empty from feature level 7
 *     on.
 * @param rollouts the rollout IDs that have been tried, in the order of their last change or
 *     confirmed start
 * @param startMillis how long the last successful start took, or 0 if none has been measured
 */
public record OperatingState(
    @Nullable PauseRecord pause,
    long flappingSince,
    List<Long> failovers,
    Map<Long, Long> counted,
    Map<String, DrainRecord> drained,
    WithheldFailovers withheld,
    Map<String, Integer> failures,
    List<Rollout> rollouts,
    long startMillis) {
  /** The initial state of a group. */
  public static final OperatingState NORMAL =
      new OperatingState(
          null, 0, List.of(), Map.of(), Map.of(), WithheldFailovers.NONE, Map.of(), List.of(), 0);

  public OperatingState {
    failovers = List.copyOf(failovers);
    rollouts = List.copyOf(rollouts);
    counted = Collections.unmodifiableSortedMap(new TreeMap<>(counted));
    drained = Collections.unmodifiableSortedMap(new TreeMap<>(drained));
    failures = Collections.unmodifiableSortedMap(new TreeMap<>(failures));
  }

  /**
   * Returns whether the group has exhausted its flap budget and is waiting for an operator's
   * acknowledgement.
   */
  public boolean isFlapping() {
    return flappingSince != 0;
  }

  /**
   * Returns whether the loss of the given lease belongs to a failover that has already been
   * counted. That is the case if the session already held the lease when the first of its slots was
   * granted again.
   */
  public boolean hasCounted(long session, long epoch) {
    return epoch < counted.getOrDefault(session, 0L);
  }

  public OperatingState pause(@Nullable PauseRecord next) {
    return new OperatingState(
        next,
        flappingSince,
        failovers,
        counted,
        drained,
        withheld,
        failures,
        rollouts,
        startMillis);
  }

  public OperatingState withFlappingSince(long revision) {
    return withBudget(revision, failovers, counted);
  }

  /** Returns a copy in which the session's failover is marked as counted. */
  public OperatingState withFailoverBegun(long session, long revision) {
    Map<Long, Long> updated = new TreeMap<>(counted);
    updated.put(session, revision);
    return withBudget(flappingSince, failovers, updated);
  }

  /**
   * Returns a copy in which the session's failover is finished, so that its next failure counts as
   * a new failover.
   */
  public OperatingState withFailoverEnded(long session) {
    Map<Long, Long> remaining = new TreeMap<>(counted);
    remaining.remove(session);
    return withBudget(flappingSince, failovers, remaining);
  }

  public OperatingState withBudgetEntry(long revision) {
    List<Long> updated = new ArrayList<>(failovers);
    updated.add(revision);
    return withBudget(flappingSince, updated, counted);
  }

  public OperatingState withoutBudgetEntry(long revision) {
    List<Long> remaining = failovers.stream().filter(f -> f != revision).toList();
    return withBudget(flappingSince, remaining, counted);
  }

  public OperatingState acknowledge() {
    return withBudget(0, List.of(), counted);
  }

  private OperatingState withBudget(long since, List<Long> entries, Map<Long, Long> begun) {
    return new OperatingState(
        pause, since, entries, begun, drained, withheld, failures, rollouts, startMillis);
  }

  public OperatingState drain(String member, @Nullable DrainRecord drain) {
    Map<String, DrainRecord> next = new TreeMap<>(drained);
    if (drain == null) {
      next.remove(member);
    } else {
      next.put(member, drain);
    }
    return new OperatingState(
        pause, flappingSince, failovers, counted, next, withheld, failures, rollouts, startMillis);
  }

  public OperatingState withRollouts(List<Rollout> next) {
    return new OperatingState(
        pause, flappingSince, failovers, counted, drained, withheld, failures, next, startMillis);
  }

  public OperatingState withStartMillis(long next) {
    return new OperatingState(
        pause, flappingSince, failovers, counted, drained, withheld, failures, rollouts, next);
  }

  public OperatingState withhold(WithheldFailovers next) {
    return new OperatingState(
        pause, flappingSince, failovers, counted, drained, next, failures, rollouts, startMillis);
  }

  /**
   * Returns a copy that adds {@code times} failures to the member's count. The count keeps the
   * member from being chosen again for what it has just failed at.
   */
  public OperatingState withMemberFailures(String member, int times) {
    Map<String, Integer> updated = new TreeMap<>(failures);
    updated.merge(member, times, Integer::sum);
    return withFailures(updated);
  }

  /** Returns a copy without the failure count of one member. */
  public OperatingState withoutFailuresOf(String member) {
    Map<String, Integer> remaining = new TreeMap<>(failures);
    remaining.remove(member);
    return withFailures(remaining);
  }

  /**
   * Returns a copy without failure counts, for a group in which no member has failed for a while.
   */
  public OperatingState withoutMemberFailures() {
    return withFailures(Map.of());
  }

  private OperatingState withFailures(Map<String, Integer> next) {
    return new OperatingState(
        pause, flappingSince, failovers, counted, drained, withheld, next, rollouts, startMillis);
  }

  /**
   * Counts the failovers that a group would have performed automatically since its failover was set
   * to observe mode. Each {@link LeaseEvent.FailoverWithheld} counts once, so the count is per
   * slot.
   *
   * @param lastAtMillis the wall-clock time of the last withheld failover, or 0 if there was none
   */
  public record WithheldFailovers(long count, long lastAtMillis) {
    static final WithheldFailovers NONE = new WithheldFailovers(0, 0);

    public WithheldFailovers next(long atMillis) {
      return new WithheldFailovers(count + 1, atMillis);
    }
  }
}
