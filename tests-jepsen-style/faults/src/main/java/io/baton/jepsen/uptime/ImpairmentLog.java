package io.baton.jepsen.uptime;

import io.baton.jepsen.net.FaultRepair;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records the impairments of a run in short periods. Times are {@link System#nanoTime} values.
 * Thread-safe.
 */
public final class ImpairmentLog {
  private final List<Impairment.Instance> ongoing = new ArrayList<>();
  private final Set<Impairment.Instance> inThisPeriod = new HashSet<>();
  private final NavigableMap<Long, Conditions> periodsByEnd = new TreeMap<>();

  /** Records a momentary impairment. */
  public synchronized void note(Impairment.Instance impairment) {
    inThisPeriod.add(impairment);
  }

  /** Records an impairment until the returned repair has run the given one. */
  public synchronized FaultRepair until(Impairment.Instance impairment, FaultRepair repair) {
    ongoing.add(impairment);
    note(impairment);
    return FaultRepair.once(() -> {
      repair.repair();
      end(impairment);
    });
  }

  private synchronized void end(Impairment.Instance impairment) {
    ongoing.remove(impairment);
  }

  /** Ends the current period, and begins the next. */
  public synchronized void endPeriod(long nanos, List<String> voters) {
    periodsByEnd.put(nanos, new Conditions(voters, Set.copyOf(inThisPeriod)));
    inThisPeriod.retainAll(ongoing);
  }

  /** Returns the conditions of all periods that overlap the given time. */
  synchronized Conditions between(long fromNanos, long untilNanos) {
    if (periodsByEnd.floorKey(untilNanos) == null) {
      return Conditions.merge(List.of());
    }
    long last = Objects.requireNonNullElse(periodsByEnd.ceilingKey(untilNanos), untilNanos);
    return Conditions.merge(periodsByEnd.subMap(fromNanos, true, last, true).values());
  }
}
