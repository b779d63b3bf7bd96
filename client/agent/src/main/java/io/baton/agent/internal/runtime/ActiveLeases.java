package io.baton.agent.internal.runtime;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds one group's leases whose {@code onActive} has returned and that are not being released, and
 * lets threads wait for such a lease. Thread-safe.
 */
final class ActiveLeases {
  /**
   * The polling interval while a lease is past its deadline, and the core has yet to end or confirm
   * it.
   */
  private static final long RECHECK_MILLIS = 5;

  private final Set<HeldLease> leases = new LinkedHashSet<>();
  private boolean closed;

  synchronized void add(HeldLease lease) {
    leases.add(lease);
    notifyAll();
  }

  synchronized void remove(HeldLease lease) {
    leases.remove(lease);
  }

  /** Wakes all waiting threads, and makes later waits return immediately. */
  synchronized void close() {
    closed = true;
    notifyAll();
  }

  /** Returns a lease under which the service may currently work. */
  synchronized Optional<HeldLease> held() {
    return leases.stream().filter(HeldLease::isHeld).findFirst();
  }

  /** Waits for a held lease. Returns empty if the timeout expires or the agent is closed. */
  synchronized Optional<HeldLease> await(long timeoutNanos) throws InterruptedException {
    return Optional.ofNullable(awaitAfter(0, timeoutNanos));
  }

  /**
   * Waits indefinitely for a held lease with a later epoch. Returns null if the agent is closed.
   */
  synchronized @Nullable HeldLease awaitAfter(long epoch) throws InterruptedException {
    return awaitAfter(epoch, Long.MAX_VALUE);
  }

  private synchronized @Nullable HeldLease awaitAfter(long epoch, long timeoutNanos)
      throws InterruptedException {
    long start = System.nanoTime();
    HeldLease found = heldAfter(epoch);
    while (found == null && !closed) {
      long left = timeoutNanos - (System.nanoTime() - start);
      if (left <= 0) {
        return null;
      }
      long millis = TimeUnit.NANOSECONDS.toMillis(left) + 1;
      wait(anyAfter(epoch) ? Math.min(millis, RECHECK_MILLIS) : millis);
      found = heldAfter(epoch);
    }
    return closed ? null : found;
  }

  private @Nullable HeldLease heldAfter(long epoch) {
    for (HeldLease lease : leases) {
      if (lease.epoch() > epoch && lease.isHeld()) {
        return lease;
      }
    }
    return null;
  }

  private boolean anyAfter(long epoch) {
    return leases.stream().anyMatch(lease -> lease.epoch() > epoch);
  }
}
