package io.baton.run.api;

import io.baton.agent.Lease;
import io.baton.run.api.SlotQueue.Ticket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The member's leases, and the requests that wait for them. Thread-safe. */
final class MemberSlots {
  private final GroupTerms terms;
  private final SortedMap<Integer, Lease> leases = new TreeMap<>();
  private final SlotQueue queue = new SlotQueue();

  MemberSlots(GroupTerms terms) {
    this.terms = terms;
  }

  synchronized void add(List<Lease> assigned) {
    assigned.forEach(lease -> leases.put(lease.slot(), lease));
    dispatch();
  }

  synchronized void remove(List<Lease> revoked) {
    revoked.forEach(lease -> leases.remove(lease.slot(), lease));
  }

  /** Returns the leases that the member holds and is not handing over, ordered by slot. */
  synchronized List<Lease> current() {
    return leases.values().stream()
        .filter(lease -> lease.isHeld() && !lease.isReleaseRequested())
        .toList();
  }

  synchronized boolean isAnyHeld() {
    return queue.hasHolders();
  }

  synchronized boolean isAnyHeldOrAwaited() {
    return queue.hasHolders() || queue.hasWaiters();
  }

  synchronized void enqueue(Ticket ticket) {
    queue.add(ticket);
    dispatch();
  }

  synchronized void putBack(Ticket ticket) {
    queue.putBack(ticket);
    dispatch();
  }

  synchronized void dequeue(Ticket ticket) {
    queue.remove(ticket);
    dispatch();
  }

  /**
   * Serves waiting requests. Call it several times a second, because nothing reports a late renewal
   * or an aborted handover.
   */
  synchronized void dispatch() {
    if (queue.hasWaiters()) {
      List<Integer> offered = new ArrayList<>();
      for (Lease lease : current()) {
        if (!terms.mustStop(lease)) {
          offered.add(lease.slot());
        }
      }
      if (!queue.assign(offered).isEmpty()) {
        notifyAll();
      }
    }
  }

  /** Returns the ticket's slot, or empty if it has got none within the timeout. */
  synchronized Optional<Integer> await(Ticket ticket, Duration timeout)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    long timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
    while (ticket.slot() == SlotQueue.ANY) {
      long leftNanos = timeoutNanos - (System.nanoTime() - startNanos);
      if (leftNanos <= 0) {
        return Optional.empty();
      }
      TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
    }
    return Optional.of(ticket.slot());
  }
}
