package io.baton.run.api;

import io.baton.agent.Grant;
import io.baton.agent.Lease;
import io.baton.run.guard.GuardClient;
import io.baton.run.os.KernelTimer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the guard armed with the earliest deadline of all open grants, and disarmed while there is
 * none. Thread-safe.
 */
final class GuardDeadline {
  /** Smaller changes of the deadline are measurement noise, and are not sent to the guard. */
  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final GuardClient guard;
  private final Set<Entry> open = new HashSet<>();
  private long armedNanos;

  GuardDeadline(GuardClient guard) {
    this.guard = guard;
  }

  /** Returns how long work under the grant may run without another renewal. */
  static Duration timeLeft(Grant grant) {
    return grant instanceof Lease lease ? lease.remainingToStop() : grant.remaining();
  }

  /** An open grant. Close it once the grant's work has stopped. */
  final class Entry implements AutoCloseable {
    private final Grant grant;
    private CompletableFuture<Boolean> confirmed = CompletableFuture.completedFuture(false);
    private long deadlineNanos;

    private Entry(Grant grant) {
      this.grant = grant;
    }

    /**
     * Waits until the guard enforces the deadline, and returns false if the guard has died or the
     * grant is lost.
     */
    boolean awaitArmed() {
      return confirmed.join();
    }

    /** Returns the time until the guard kills the whole command because of this grant. */
    Duration remaining() {
      synchronized (GuardDeadline.this) {
        long nowNanos = KernelTimer.nowNanos();
        return Duration.ofNanos(update(nowNanos) - nowNanos);
      }
    }

    /** A grant that is lost, or awaits its reconfirmation, keeps its last deadline. */
    private long update(long nowNanos) {
      long leftNanos = timeLeft(grant).toNanos();
      if (leftNanos > 0) {
        deadlineNanos = nowNanos + leftNanos;
      }
      return deadlineNanos;
    }

    @Override
    public void close() {
      synchronized (GuardDeadline.this) {
        open.remove(this);
        if (open.isEmpty()) {
          guard.disarm();
          GuardDeadline.this.notifyAll();
        } else {
          rearm();
        }
      }
    }
  }

  /** Includes a grant in the guard's deadline. */
  synchronized Entry add(Grant grant) {
    Entry entry = new Entry(grant);
    long nowNanos = KernelTimer.nowNanos();
    // A grant that is already lost would have the command killed for work that never begins.
    if (entry.update(nowNanos) > nowNanos) {
      open.add(entry);
      armedNanos = earliestNanos();
      entry.confirmed = guard.armAndConfirm(armedNanos);
    }
    return entry;
  }

  /** Passes renewals on to the guard. Call it several times a second. */
  void refresh() {
    synchronized (this) {
      if (open.isEmpty()) {
        return;
      }
      rearm();
      if (KernelTimer.nowNanos() < armedNanos) {
        return;
      }
    }
    // The guard normally does this itself, but it may be hung.
    guard.killCommand();
  }

  private void rearm() {
    long earliestNanos = earliestNanos();
    if (Math.abs(earliestNanos - armedNanos) >= TOLERANCE_NANOS) {
      armedNanos = earliestNanos;
      guard.arm(earliestNanos, null);
    }
  }

  private long earliestNanos() {
    // The clock is read first, so that a pause in between makes the deadline earlier, not later.
    long nowNanos = KernelTimer.nowNanos();
    long earliestNanos = Long.MAX_VALUE;
    for (Entry entry : open) {
      earliestNanos = Math.min(earliestNanos, entry.update(nowNanos));
    }
    return earliestNanos;
  }

  /** Waits until no grant is open. */
  synchronized void awaitDisarmed() throws InterruptedException {
    while (!open.isEmpty()) {
      wait();
    }
  }
}
