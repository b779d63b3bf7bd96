package io.baton.spring;

import io.baton.agent.Lease;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Has the message listeners run while a lease is held. The agent's onPassive would be too late to
 * stop them: it waits for the methods that run, and one of them may hang.
 */
final class Shift {
  private static final long LOOK_MILLIS = 20;

  private final CountDownLatch over = new CountDownLatch(1);
  private final Thread watch;

  private Shift(Lease lease, PausedListeners listeners) {
    watch = new Thread(() -> follow(lease, listeners), "baton-listeners");
    watch.setDaemon(true);
  }

  static Shift under(Lease lease, PausedListeners listeners) {
    Shift shift = new Shift(lease, listeners);
    shift.watch.start();
    return shift;
  }

  /** After a suspension a lease may be in doubt for a while, and then held again. */
  private void follow(Lease lease, PausedListeners listeners) {
    try {
      boolean listening = true;
      while (!over.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        boolean held = lease.isHeld();
        if (!held) {
          listeners.stop();
        } else if (!listening) {
          ApplicationRole.goOnAfter(listeners::start);
        }
        listening = held;
      }
      listeners.stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns when they have stopped. */
  void end() throws InterruptedException {
    over.countDown();
    watch.join();
  }
}
