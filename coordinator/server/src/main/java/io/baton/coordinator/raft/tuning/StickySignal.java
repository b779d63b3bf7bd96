package io.baton.coordinator.raft.tuning;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * A signal that is remembered if it arrives just before the wait. Ratis's own implementation loses
 * it (Ratis pitfall 31). Any thread may signal, but only one may wait.
 */
final class StickySignal extends AwaitForSignal {
  private final Semaphore signals = new Semaphore(0);

  StickySignal() {
    super("sticky signal");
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
    var _ = signals.drainPermits();
  }

  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    boolean signalled = time > 0 && signals.tryAcquire(time, unit);
    var _ = signals.drainPermits();
    return signalled;
  }
}
