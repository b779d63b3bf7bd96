package io.baton.simulation.single;

import io.baton.simulation.fault.FaultSchedule;
import java.util.SplittableRandom;

/**
 * One fault in an otherwise healthy cluster, and the time within which the group must work again.
 *
 * @param name the row of {@link SingleFaults} and the layout, as in {@code crash/sharded}
 * @param promise what the manual promises
 * @param fault the fault and the steps that set its scene, timed from the first of them
 * @param boundMillis the promised time plus the margin, from the first step
 */
public record SingleFault(
    String name,
    String promise,
    Layout layout,
    FaultSchedule fault,
    Result result,
    long boundMillis) {
  /** The time that the group has to start and to balance its slots. */
  public static final long WARM_UP_MILLIS = 15_000;

  /** The result must last this long after the bound. */
  private static final long WATCH_MILLIS = 8_000;

  /** Work that must never stop is watched for four TTLs, which outlasts a refused extension. */
  private static final long UNINTERRUPTED_MILLIS = 20_000;

  private static final long MAX_OFFSET_MILLIS = 4_000;

  /** What must be true from the bound on. */
  public enum Result {
    /** As many slots work as before the fault, at least one of them under a new lease. */
    SUCCESSOR_WORKS,
    /** The same leases work as before the fault. */
    HOLDER_WORKS,
    /** As many slots work as before the fault, under whichever leases. */
    GROUP_WORKS,
    /** The coordinator that was the leader before the fault no longer acts as one. */
    LEADER_STEPS_DOWN
  }

  /** Returns the schedule of a seed, which determines where between two keepalives it begins. */
  public FaultSchedule schedule(long seed) {
    return fault.delayedBy(startMillis(seed));
  }

  public long startMillis(long seed) {
    return WARM_UP_MILLIS + new SplittableRandom(seed).nextLong(MAX_OFFSET_MILLIS);
  }

  /** Returns until when the result must last, counted from the first step. */
  public long endMillis() {
    return boundMillis == 0 ? UNINTERRUPTED_MILLIS : boundMillis + WATCH_MILLIS;
  }

  public SingleFault withBound(long millis) {
    return new SingleFault(name, promise, layout, fault, result, millis);
  }
}
