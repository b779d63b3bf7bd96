package io.baton.coordinator.service.expiry;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.Entity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks when the minimum hold time of each released lock claim ends, in this coordinator's lease
 * time. The time is counted from when this coordinator applied the end of the claim. Like {@code
 * RenewalTimes}, this state is local and not replicated.
 *
 * <p>A coordinator restart would start every hold time again, which could make a daily job miss its
 * run. A hold time therefore also ends once it is a minute overdue by the wall clock. This is safe
 * even if the wall clock is wrong: no member holds the lock during that time, so ending it early
 * cannot create two holders.
 */
public final class LockHoldTimes {
  private record HoldTime(long untilNanos, long epoch) {}

  private static final long SKEW_MILLIS = 60_000;

  private final LongSupplier wallMillis;
  private final Map<Long, HoldTime> byEpoch = new HashMap<>();
  private final TreeSet<HoldTime> byEnd =
      new TreeSet<>(
          Comparator.comparingLong(HoldTime::untilNanos).thenComparingLong(HoldTime::epoch));

  public LockHoldTimes(LongSupplier wallMillis) {
    this.wallMillis = wallMillis;
  }

  /** Records the claims that an applied round has changed. */
  public void observe(Map<Entity.Key, Optional<Entity>> touched, long leaseNanos) {
    touched.forEach((key, value) -> {
      if (value.orElse(null) instanceof LockClaimState claim) {
        track(claim, leaseNanos);
      } else if (key.kind() == Entity.Kind.CLAIM) {
        untrack(key.number());
      }
    });
  }

  /**
   * Synchronizes with a state that was loaded or installed from a snapshot. Hold times that are
   * already tracked keep their deadlines.
   */
  public void adopt(ClusterState state, long leaseNanos) {
    List.copyOf(byEpoch.keySet()).stream()
        .filter(epoch -> state.locks().claim(epoch) == null)
        .forEach(this::untrack);
    state.locks().claims().forEach(claim -> track(claim, leaseNanos));
  }

  private void track(LockClaimState claim, long leaseNanos) {
    if (claim.phase() == LockClaimState.Phase.RESTING && !byEpoch.containsKey(claim.epoch())) {
      long remainingWallMillis =
          Math.max(0, claim.restEndMillis() + SKEW_MILLIS - wallMillis.getAsLong());
      long remainingNanos =
          TimeUnit.MILLISECONDS.toNanos(Math.min(claim.restMillis(), remainingWallMillis));
      HoldTime holdTime = new HoldTime(leaseNanos + remainingNanos, claim.epoch());
      byEpoch.put(claim.epoch(), holdTime);
      byEnd.add(holdTime);
    }
  }

  private void untrack(long epoch) {
    HoldTime holdTime = byEpoch.remove(epoch);
    if (holdTime != null) {
      byEnd.remove(holdTime);
    }
  }

  /** Returns the commands that end the elapsed hold times, oldest first, up to the given number. */
  public List<Command> due(long leaseNanos, int limit) {
    List<Command> due = new ArrayList<>();
    for (HoldTime holdTime : byEnd) {
      if (holdTime.untilNanos() >= leaseNanos || due.size() == limit) {
        break;
      }
      due.add(new LockCommand.Rested(holdTime.epoch()));
    }
    return due;
  }
}
