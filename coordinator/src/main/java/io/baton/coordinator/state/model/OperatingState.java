package io.baton.coordinator.state.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What operators and failures have made of a group, beside its spec.
 *
 * @param pause null: not paused
 * @param flappingSince revision at which it used up its flap budget; 0: it has not
 * @param failovers revisions of those that count against the budget
 * @param counted whose failover has counted and is not over: by session, the revision at which the
 *     first of its leases was granted anew
 * @param drained members that are drained, present or not
 * @param withheld what was only observed; nothing where failover is of another kind
 * @param failures by member, how often it has failed since the group was last calm; twice at once
 *     where its process lives on
 */
public record OperatingState(
    @Nullable PauseRecord pause,
    long flappingSince,
    List<Long> failovers,
    Map<Long, Long> counted,
    Map<String, DrainRecord> drained,
    WithheldFailovers withheld,
    Map<String, Integer> failures) {
  /** Nothing has happened. */
  public static final OperatingState NORMAL =
      new OperatingState(null, 0, List.of(), Map.of(), Map.of(), WithheldFailovers.NONE, Map.of());

  public OperatingState {
    failovers = List.copyOf(failovers);
    counted = Collections.unmodifiableSortedMap(new TreeMap<>(counted));
    drained = Collections.unmodifiableSortedMap(new TreeMap<>(drained));
    failures = Collections.unmodifiableSortedMap(new TreeMap<>(failures));
  }

  /** Whether the group waits for an operator's acknowledgement. */
  public boolean flapping() {
    return flappingSince != 0;
  }

  /**
   * Whether the loss of that lease belongs to a failover that has counted: its session had it
   * already when the first of its leases was granted anew.
   */
  public boolean hasCounted(long session, long epoch) {
    return epoch < counted.getOrDefault(session, 0L);
  }

  public OperatingState pause(@Nullable PauseRecord next) {
    return new OperatingState(next, flappingSince, failovers, counted, drained, withheld, failures);
  }

  public OperatingState flap(long revision) {
    return new OperatingState(pause, revision, failovers, counted, drained, withheld, failures);
  }

  /** The failover of that session has begun to count. */
  public OperatingState begin(long session, long revision) {
    Map<Long, Long> more = new TreeMap<>(counted);
    more.put(session, revision);
    return new OperatingState(pause, flappingSince, failovers, more, drained, withheld, failures);
  }

  /** The failover of that session is over; its next one is another. */
  public OperatingState end(long session) {
    Map<Long, Long> fewer = new TreeMap<>(counted);
    fewer.remove(session);
    return new OperatingState(pause, flappingSince, failovers, fewer, drained, withheld, failures);
  }

  public OperatingState count(long revision) {
    List<Long> more = new ArrayList<>(failovers);
    more.add(revision);
    return new OperatingState(pause, flappingSince, more, counted, drained, withheld, failures);
  }

  public OperatingState discount(long revision) {
    List<Long> fewer = failovers.stream().filter(f -> f != revision).toList();
    return new OperatingState(pause, flappingSince, fewer, counted, drained, withheld, failures);
  }

  public OperatingState acknowledge() {
    return new OperatingState(pause, 0, List.of(), counted, drained, withheld, failures);
  }

  public OperatingState drain(String member, @Nullable DrainRecord drain) {
    Map<String, DrainRecord> next = new TreeMap<>(drained);
    if (drain == null) {
      next.remove(member);
    } else {
      next.put(member, drain);
    }
    return new OperatingState(pause, flappingSince, failovers, counted, next, withheld, failures);
  }

  public OperatingState withhold(WithheldFailovers next) {
    return new OperatingState(pause, flappingSince, failovers, counted, drained, next, failures);
  }

  /** That member has failed, and whatever it has just failed at it would try again. */
  public OperatingState fail(String member, int times) {
    Map<String, Integer> more = new TreeMap<>(failures);
    more.merge(member, times, Integer::sum);
    return new OperatingState(pause, flappingSince, failovers, counted, drained, withheld, more);
  }

  /** Nobody has failed for a while. */
  public OperatingState calm() {
    return new OperatingState(
        pause, flappingSince, failovers, counted, drained, withheld, Map.of());
  }
}
