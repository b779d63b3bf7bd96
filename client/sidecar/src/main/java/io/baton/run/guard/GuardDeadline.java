package io.baton.run.guard;

import io.baton.agent.Grant;
import io.baton.agent.Lease;
import io.baton.run.os.KernelTimer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the guard armed with the earliest deadline of all open grants, and disarmed while there is
 * none. A grant is opened before its work begins, and closed after its work has stopped. The work
 * of a grant that is already lost must not begin. Thread-safe.
 *
 * <p>The guard handles requests in order, so work that the guard starts need not wait for {@link
 * Entry#awaitArmed}. It must not, because a guard that has died is replaced only by the next start.
 */
public final class GuardDeadline {
  /** Smaller changes of the deadline are measurement noise, and are not sent to the guard. */
  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final GuardClient guard;
  private final Set<Entry> open = new HashSet<>();
  private @Nullable Program onExpiry;
  private long armedNanos;

  public GuardDeadline(GuardClient guard) {
    this.guard = guard;
  }

  /** Returns how long work under the grant may run without another renewal. */
  public static Duration timeLeft(Grant grant) {
    return grant instanceof Lease lease ? lease.remainingToStop() : grant.remaining();
  }

  /** An open grant. Close it once the grant's work has stopped. */
  public final class Entry implements AutoCloseable {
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
    public boolean awaitArmed() {
      return confirmed.join();
    }

    /** Returns the time until the guard kills the whole command because of this grant. */
    public Duration remaining() {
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
          closeAll();
        } else {
          refresh();
        }
      }
    }
  }

  /** Includes a grant in the guard's deadline. */
  public synchronized Entry add(Grant grant) {
    Entry entry = new Entry(grant);
    long nowNanos = KernelTimer.nowNanos();
    // A grant that is already lost would have the command killed for work that never begins.
    if (entry.update(nowNanos) > nowNanos) {
      open.add(entry);
      armedNanos = earliestNanos();
      entry.confirmed = guard.armAndConfirm(armedNanos, onExpiry);
    }
    return entry;
  }

  /**
   * Opens the only grant, until {@link #closeAll}. Returns false if the grant is already lost.
   *
   * @param cleanup the program that the guard runs after it has killed the command, or null
   */
  public synchronized boolean begin(Grant grant, @Nullable Program cleanup) {
    onExpiry = cleanup;
    return open.contains(add(grant));
  }

  /**
   * Passes renewals on, and returns whether the deadline has passed. Call it several times a
   * second.
   */
  public synchronized boolean refresh() {
    long earliestNanos = earliestNanos();
    if (!open.isEmpty() && Math.abs(earliestNanos - armedNanos) >= TOLERANCE_NANOS) {
      armedNanos = earliestNanos;
      guard.arm(earliestNanos, onExpiry);
    }
    return !open.isEmpty() && KernelTimer.nowNanos() >= armedNanos;
  }

  /**
   * Like {@link #refresh}, but also kills the command at the deadline, in case the guard hangs. A
   * role listener does that in {@code onPassive} instead: a kill from another thread could hit the
   * cleanup program or the next standby, or be taken for a crash.
   */
  public boolean enforce() {
    boolean passed = refresh();
    if (passed) {
      guard.killCommand();
    }
    return passed;
  }

  /** Makes the guard act as if the open grants, if there are any, had just expired. */
  public synchronized void expireNow() {
    if (!open.isEmpty()) {
      open.clear();
      guard.arm(KernelTimer.nowNanos(), onExpiry);
    }
  }

  /** Disarms the guard. The work of all grants must have stopped. */
  public synchronized void closeAll() {
    open.clear();
    guard.disarm();
    notifyAll();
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
  public synchronized void awaitDisarmed() throws InterruptedException {
    while (!open.isEmpty()) {
      wait();
    }
  }
}
