package io.baton.spring;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Has one message listener run while a lease is held. It has a thread of its own, so that one which
 * is slow to start or to stop keeps no other at work.
 *
 * <p>The agent's onActive would be too early to start it: guarded methods run only when that has
 * returned. Its onPassive would be too late to stop it: that waits for them, and one may hang.
 */
final class Shift {
  private static final Logger LOG = LoggerFactory.getLogger(Shift.class);
  private static final long LOOK_MILLIS = 20;

  private final Agent agent;
  private final Lease lease;
  private final SmartLifecycle listener;
  private final CountDownLatch over = new CountDownLatch(1);
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private Shift(Agent agent, Lease lease, SmartLifecycle listener) {
    this.agent = agent;
    this.lease = lease;
    this.listener = listener;
  }

  static Shift begin(Agent agent, Lease lease, SmartLifecycle listener) {
    Shift shift = new Shift(agent, lease, listener);
    Thread thread = new Thread(shift::run, "baton-listener");
    thread.setDaemon(true);
    thread.start();
    return shift;
  }

  private void run() {
    try {
      follow();
    } catch (InterruptedException | RuntimeException | Error e) {
      LOG.error("a listener failed to start, so the lease goes back", e);
      agent.resign(lease.group(), "a listener failed to start: " + e);
    } finally {
      try {
        PausedListeners.stop(listener);
      } finally {
        ended.complete(true);
      }
    }
  }

  /** After a suspension a lease may be in doubt for a while, and then held again. */
  private void follow() throws InterruptedException {
    boolean listening = false;
    while (!over.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
      if (!lease.isHeld()) {
        PausedListeners.stop(listener);
        listening = false;
      } else if (!listening && agent.lease(lease.group()).isPresent()) {
        listener.start();
        listening = true;
      }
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
