package io.baton.coordinator.service.expiry;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.lock.Persistence;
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
 * Tracks when each lock claim without a session ends, in this coordinator's lease time. A minimum
 * hold time counts from when this coordinator applied the end of the claim. The time of a
 * persistent claim counts from when it applied the grant or the latest extension, and matters once
 * the claim is orphaned. Like {@code RenewalTimes}, this state is local and not replicated. Every
 * coordinator keeps it, so a change of the leader prolongs nothing.
 *
 * <p>A coordinator restart would start every time again, which could make a daily job miss its run.
 * A time therefore also ends once it is a minute overdue by the wall clock. A wrong wall clock
 * cannot make two members consider the lock valid, because no holder does without a session.
 */
public final class LockHoldTimes {
  private record HoldTime(long untilNanos, long epoch, Command end) {}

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
    Persistence persistence = claim.persistence();
    long epoch = claim.epoch();
    if (claim.phase() == LockClaimState.Phase.RESTING) {
      long until = leaseNanos + remainingNanos(claim.restMillis(), claim.restEndMillis());
      byEnd.add(begin(new HoldTime(until, epoch, new LockCommand.Rested(epoch))));
    } else if (persistence != null) {
      long until = leaseNanos + remainingNanos(persistence.millis(), persistence.endMillis());
      Command end = new LockCommand.ExpireOrphan(epoch, persistence.extension());
      HoldTime holdTime = begin(new HoldTime(until, epoch, end));
      if (claim.phase() == LockClaimState.Phase.ORPHANED) {
        byEnd.add(holdTime);
      }
    } else {
      untrack(epoch);
    }
  }

  private long remainingNanos(long millis, long endMillis) {
    long byWallClock = Math.max(0, endMillis + SKEW_MILLIS - wallMillis.getAsLong());
    return TimeUnit.MILLISECONDS.toNanos(Math.min(millis, byWallClock));
  }

  /** Begins a time, unless the same one is running. Returns the time that applies. */
  private HoldTime begin(HoldTime next) {
    HoldTime running = byEpoch.get(next.epoch());
    if (running != null && running.end().equals(next.end())) {
      return running;
    }
    untrack(next.epoch());
    byEpoch.put(next.epoch(), next);
    return next;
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
      due.add(holdTime.end());
    }
    return due;
  }
}
