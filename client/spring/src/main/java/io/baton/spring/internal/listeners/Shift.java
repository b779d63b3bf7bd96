package io.baton.spring.internal.listeners;

import io.baton.spring.internal.Callbacks;
import io.baton.agent.Lease;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.springframework.context.SmartLifecycle;

/**
 * Has one message listener run while a lease is held and not being released. It has a thread of its
 * own, so that one which is slow to start or to stop keeps no other at work.
 *
 * <p>The agent's onPassive would be too late to stop it: that waits for the methods that run, and
 * one of them may hang.
 */
final class Shift {
  private static final long LOOK_MILLIS = 20;

  private final Lease lease;
  private final SmartLifecycle listener;
  private final FutureTask<Boolean> start;
  private final CountDownLatch over = new CountDownLatch(1);
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private Shift(Lease lease, SmartLifecycle listener) {
    this.lease = lease;
    this.listener = listener;
    this.start = new FutureTask<>(listener::start, true);
  }

  static Shift begin(Lease lease, SmartLifecycle listener) {
    Shift shift = new Shift(lease, listener);
    Thread thread = new Thread(shift::run, "baton-listener");
    thread.setDaemon(true);
    thread.start();
    return shift;
  }

  /** Returns when the listener has started, and throws what that threw. */
  void awaitStart() throws InterruptedException, ExecutionException {
    start.get();
  }

  private void run() {
    try {
      start.run();
      follow();
      PausedListeners.stop(listener).join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      ended.complete(true);
    }
  }

  /** Starts the listener again if a lease in doubt is confirmed, or a handover is aborted. */
  private void follow() throws InterruptedException {
    boolean listening = true;
    while (!over.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
      boolean held = lease.isHeld() && !lease.isReleaseRequested();
      if (!held) {
        PausedListeners.stop(listener).join();
      } else if (!listening) {
        Callbacks.runAndLogFailure(listener::start);
      }
      listening = held;
    }
  }

  /**
   * Returns when the listener has stopped, and not for an interrupt: the agent would take that for
   * the end of its work. What follows begins without the interrupt.
   */
  void end() {
    over.countDown();
    ended.join();
    Thread.interrupted();
  }
}
