package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LockCommand;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.LockClaimState;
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
 * Until when each resting claim rests, in this coordinator's lease time: counted from when it
 * applied the claim's end. Soft state, as {@link RenewalTimes} are.
 *
 * <p>A restart would begin each rest anew, and a daily job would miss its turn. So the wall clock
 * ends a rest that it finds a minute overdue. Nobody holds a lock that rests: a wrong clock can't
 * make two holders.
 */
final class LockHoldTimes {
  private record Rest(long untilNanos, long epoch) {}

  private static final long SKEW_MILLIS = 60_000;

  private final LongSupplier wallMillis;
  private final Map<Long, Rest> byEpoch = new HashMap<>();
  private final TreeSet<Rest> byEnd =
      new TreeSet<>(Comparator.comparingLong(Rest::untilNanos).thenComparingLong(Rest::epoch));

  LockHoldTimes(LongSupplier wallMillis) {
    this.wallMillis = wallMillis;
  }

  /** Notes what a round that was just applied has changed. */
  void observe(Map<Entity.Key, Optional<Entity>> touched, long leaseNanos) {
    touched.forEach(
        (key, value) -> {
          if (value.orElse(null) instanceof LockClaimState claim) {
            note(claim, leaseNanos);
          } else if (key.kind() == Entity.Kind.CLAIM) {
            forget(key.number());
          }
        });
  }

  /** Notes a state that was loaded or installed; what rested before keeps its note. */
  void adopt(ClusterState state, long leaseNanos) {
    List.copyOf(byEpoch.keySet()).stream()
        .filter(epoch -> state.locks().claim(epoch) == null)
        .forEach(this::forget);
    state.locks().claims().forEach(claim -> note(claim, leaseNanos));
  }

  private void note(LockClaimState claim, long leaseNanos) {
    if (claim.phase() == LockClaimState.Phase.RESTING && !byEpoch.containsKey(claim.epoch())) {
      long byWall = Math.max(0, claim.restEndMillis() + SKEW_MILLIS - wallMillis.getAsLong());
      long left = TimeUnit.MILLISECONDS.toNanos(Math.min(claim.restMillis(), byWall));
      Rest rest = new Rest(leaseNanos + left, claim.epoch());
      byEpoch.put(claim.epoch(), rest);
      byEnd.add(rest);
    }
  }

  private void forget(long epoch) {
    Rest rest = byEpoch.remove(epoch);
    if (rest != null) {
      byEnd.remove(rest);
    }
  }

  /** The first so many verdicts that stand now. */
  List<Command> due(long leaseNanos, int most) {
    List<Command> due = new ArrayList<>();
    for (Rest rest : byEnd) {
      if (rest.untilNanos() >= leaseNanos || due.size() == most) {
        break;
      }
      due.add(new LockCommand.Rested(rest.epoch()));
    }
    return due;
  }
}
