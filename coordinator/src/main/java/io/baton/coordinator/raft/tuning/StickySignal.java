package io.baton.coordinator.raft.tuning;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;

/**
 * A signal that is remembered if it arrives just before the wait. Ratis's own implementation loses
 * it (Ratis pitfall 31). Any thread may signal, but only one may wait.
 */
public final class StickySignal extends AwaitForSignal {
  /** Ratis polls every 100 ms only to recover from lost signals. */
  private static final long UPDATER_POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Semaphore signals = new Semaphore(0);
  private final long minWaitNanos;

  /** Creates a signal whose timeouts are extended to the given minimum. */
  StickySignal(long minWaitNanos) {
    super("sticky signal");
    this.minWaitNanos = minWaitNanos;
  }

  /** Replaces the signal of the thread that applies the committed entries of a started division. */
  public static void installInUpdater(RaftServer.Division division) {
    Object state = RatisFields.get(division, "state", Object.class);
    Object updater = RatisFields.get(state, "stateMachineUpdater", Supplier.class).get();
    AwaitForSignal original = RatisFields.get(updater, "awaitForSignal", AwaitForSignal.class);
    RatisFields.set(updater, "awaitForSignal", new StickySignal(UPDATER_POLL_NANOS));
    original.signal();
  }

  @Override
  public void signal() {
    if (signals.availablePermits() == 0) {
      signals.release();
    }
  }

  @Override
  public void await() throws InterruptedException {
    signals.acquire();
    int unused = signals.drainPermits();
  }

  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    long nanos = Math.max(unit.toNanos(time), minWaitNanos);
    boolean signalled = nanos > 0 && signals.tryAcquire(nanos, TimeUnit.NANOSECONDS);
    int unused = signals.drainPermits();
    return signalled;
  }
}
