package io.baton.agent.internal.runtime;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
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
  private final Predicate<HeldLease> admitsRequests;
  private boolean closed;

  ActiveLeases(Predicate<HeldLease> admitsRequests) {
    this.admitsRequests = admitsRequests;
  }

  /** Wakes the waiting threads, because a lease has begun to admit requests. */
  synchronized void onOpened() {
    notifyAll();
  }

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
    return leases.stream().filter(HeldLease::isHeldNow).filter(admitsRequests).findFirst();
  }

  /** Waits for a held lease. Returns empty if the timeout expires or the agent is closed. */
  synchronized Optional<HeldLease> await(long timeoutNanos) throws InterruptedException {
    return Optional.ofNullable(await(admitsRequests, timeoutNanos));
  }

  /**
   * Waits indefinitely for a held lease with at least the given epoch. Returns null if the agent is
   * closed.
   *
   * @param done a lease to pass over, or null. Its epoch may start again as another lease
   */
  synchronized @Nullable HeldLease awaitFrom(long epoch, @Nullable HeldLease done)
      throws InterruptedException {
    return await(lease -> lease != done && lease.epoch() >= epoch, Long.MAX_VALUE);
  }

  private synchronized @Nullable HeldLease await(Predicate<HeldLease> wanted, long timeoutNanos)
      throws InterruptedException {
    long start = System.nanoTime();
    HeldLease found = firstHeld(wanted);
    while (found == null && !closed) {
      long left = timeoutNanos - (System.nanoTime() - start);
      if (left <= 0) {
        return null;
      }
      long millis = TimeUnit.NANOSECONDS.toMillis(left) + 1;
      wait(leases.stream().anyMatch(wanted) ? Math.min(millis, RECHECK_MILLIS) : millis);
      found = firstHeld(wanted);
    }
    return closed ? null : found;
  }

  private @Nullable HeldLease firstHeld(Predicate<HeldLease> wanted) {
    for (HeldLease lease : leases) {
      if (wanted.test(lease) && lease.isHeldNow()) {
        return lease;
      }
    }
    return null;
  }
}
