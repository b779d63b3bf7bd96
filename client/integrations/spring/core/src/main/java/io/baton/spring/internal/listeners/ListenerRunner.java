package io.baton.spring.internal.listeners;

import io.baton.agent.Lease;
import io.baton.agent.runtime.BackgroundLog;
import io.baton.spring.internal.LeaseGuard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one listener running while a lease is held and not being released. Each runner has its own
 * thread, so a listener that is slow to start or stop does not delay the others.
 *
 * <p>The runner polls the lease. The agent's onPassive would be too late to stop the listener,
 * because onPassive waits for guarded methods, and a guarded method may hang.
 */
final class ListenerRunner {
  private static final Logger LOG = LoggerFactory.getLogger(ListenerRunner.class);
  private static final long POLL_MILLIS = 20;
  private static final long FIRST_RESTART_MILLIS = 1_000;
  private static final long MAX_RESTART_MILLIS = 60_000;

  private final Lease lease;
  private final ManagedListener listener;
  private final LeaseGuard guard;
  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private final CountDownLatch stopRequested = new CountDownLatch(1);
  private final CountDownLatch finished = new CountDownLatch(1);

  private ListenerRunner(Lease lease, ManagedListener listener, LeaseGuard guard) {
    this.lease = lease;
    this.listener = listener;
    this.guard = guard;
  }

  /**
   * Starts a runner. {@code previous} is the listener's runner under an earlier lease, which may
   * still be stopping.
   */
  static ListenerRunner start(
      Lease lease, ManagedListener listener, LeaseGuard guard, @Nullable ListenerRunner previous) {
    ListenerRunner runner = new ListenerRunner(lease, listener, guard);
    CountDownLatch mayBegin = previous == null ? new CountDownLatch(0) : previous.finished;
    startThread("baton-listener-" + listener.id(), () -> runner.followLease(mayBegin));
    return runner;
  }

  private static void startThread(String name, Runnable task) {
    Thread.ofPlatform().daemon().name(name).start(task);
  }

  /** Waits for the first attempt to start the listener, and throws its failure. */
  void awaitStart() throws InterruptedException, ExecutionException {
    started.get();
  }

  void requestStop() {
    stopRequested.countDown();
  }

  /**
   * Waits until the listener has stopped, or can no longer process a message. An interrupt is
   * passed on to its deliveries.
   */
  void awaitStop() {
    boolean over = false;
    while (!over && !(listener.isIntercepted() && listener.currentRun().isCutOff())) {
      try {
        over = finished.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        listener.currentRun().interruptDeliveries();
      }
    }
  }

  /**
   * Starts and stops the listener as the lease changes. The listener is restarted after a handover
   * is aborted, after the lease is confirmed again, and after a delivery is refused.
   */
  private void followLease(CountDownLatch mayBegin) {
    try {
      mayBegin.await();
      boolean failed = false;
      while (true) {
        try {
          if (failed) {
            listener.stop().awaitStopped();
          }
          runUntilStopRequested();
          return;
        } catch (OutOfMemoryError e) {
          failed = true;
          Thread.sleep(POLL_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      started.complete(false);
      finished.countDown();
    }
  }

  private void runUntilStopRequested() throws InterruptedException {
    long restartMillis = FIRST_RESTART_MILLIS;
    long pauseMillis = 0;
    while (!stopRequested.await(pauseMillis, TimeUnit.MILLISECONDS)) {
      pauseMillis = POLL_MILLIS;
      if (isLeaseUsable()) {
        ContainerRun run = listener.beginRun(lease);
        if (!runUntilLeaseChanges(run)) {
          restartMillis = run.hasProcessedAny() ? FIRST_RESTART_MILLIS : restartMillis;
          pauseMillis = restartMillis;
          restartMillis = Math.min(2 * restartMillis, MAX_RESTART_MILLIS);
        }
      }
      started.complete(false);
    }
    listener.stop().awaitStopped();
  }

  /**
   * Runs the listener until the state of the lease changes. Returns false if the run ended early
   * because the start failed, or a delivery was refused.
   */
  private boolean runUntilLeaseChanges(ContainerRun run) throws InterruptedException {
    try {
      if (listener.isIntercepted()) {
        delayHandoverUntilStopped(run);
      }
      listener.container().start();
      started.complete(true);
      boolean over = false;
      while (!over && !run.isEnding()) {
        over = stopRequested.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
      }
      return !isLeaseUsable();
    } catch (RuntimeException | Error e) {
      if (!started.completeExceptionally(e)) {
        BackgroundLog.submit(
            () -> LOG.error("Listener \"{}\" failed to start; trying again", listener.id(), e));
      }
      return false;
    } finally {
      run.stop();
      run.awaitStopped();
    }
  }

  /**
   * Makes a handover wait for the container to stop, by treating the container's whole run as one
   * guarded task. The lease then stays valid until the container has acknowledged its last message,
   * which happens after the listener method has returned. Nothing waits for this thread, because a
   * fake agent blocks it during role changes.
   */
  private void delayHandoverUntilStopped(ContainerRun run) {
    startThread(
        "baton-listener-lease-" + listener.id(),
        () -> guard.runIfActive(lease.group(), current -> run.awaitStoppedOrCutOff()));
  }

  private boolean isLeaseUsable() {
    return lease.isHeld() && !lease.isReleaseRequested();
  }
}
