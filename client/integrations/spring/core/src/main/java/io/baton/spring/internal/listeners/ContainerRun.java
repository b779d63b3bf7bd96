package io.baton.spring.internal.listeners;

import io.baton.agent.Lease;
import io.baton.agent.health.Work;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Represents one run of a listener container, from its start to its stop, and tracks the message
 * deliveries in progress. A run that has no lease rejects all deliveries. Thread-safe.
 */
final class ContainerRun {
  private static final long POLL_MILLIS = 5;

  private final ListenerContainer container;
  private final @Nullable Lease lease;
  private final CountDownLatch stopRequested = new CountDownLatch(1);
  private final AtomicBoolean stopClaimed = new AtomicBoolean();

  /** The threads that are in the listener, and whether each was interrupted. Guarded by this. */
  private final Map<Thread, Boolean> deliveries = new HashMap<>();

  private volatile @Nullable BooleanSupplier hasStopped;
  private volatile boolean processedAny;

  ContainerRun(ListenerContainer container, @Nullable Lease lease) {
    this.container = container;
    this.lease = lease;
  }

  /**
   * Begins a delivery on this thread, and returns its lease. Returns null if the delivery is
   * rejected.
   */
  synchronized @Nullable Lease enter() {
    if (!isLeaseHeld() || (isStopRequested() && !container.acceptsWhileStopping())) {
      return null;
    }
    deliveries.put(Thread.currentThread(), false);
    return lease;
  }

  /**
   * Ends this thread's delivery, and clears an interrupt that was meant for it.
   *
   * @return whether the lease covered the delivery until it ended
   */
  synchronized boolean exit() {
    if (Boolean.TRUE.equals(deliveries.remove(Thread.currentThread()))) {
      Thread.interrupted();
      return false;
    }
    return isLeaseHeld();
  }

  void markProcessed() {
    processedAny = true;
  }

  boolean hasProcessedAny() {
    return processedAny;
  }

  /** Returns whether the container should take no further message. */
  boolean isEnding() {
    return isStopRequested() || lease == null || !lease.isHeld() || lease.isReleaseRequested();
  }

  /** Returns whether a failure may be a consequence of a role change. */
  boolean isInDoubt() {
    return isEnding() || lease == null || !lease.isValid();
  }

  boolean isStopRequested() {
    return stopRequested.getCount() == 0;
  }

  /**
   * Returns whether other code, such as a restarted registry, started the container after this run.
   */
  boolean wasRestarted() {
    return hasStopped != null && container.lifecycle().isRunning();
  }

  /** Returns once this thread or another has requested the container to stop. */
  void stop() {
    stopRequested.countDown();
    if (container.interruptsOnStop()) {
      waitKeepingInterrupt(() -> isIdle() || !isLeaseHeld());
    }
    if (stopClaimed.compareAndSet(false, true)) {
      BooleanSupplier result = () -> true;
      try {
        result = container.stop();
      } finally {
        hasStopped = result;
      }
    } else if (container.interruptsOnStop()) {
      waitKeepingInterrupt(() -> hasStopped != null);
    } else {
      // The other thread's stop may be waiting for this listener thread to return.
      waitKeepingInterrupt(() -> hasStopped != null || !container.lifecycle().isRunning());
    }
  }

  /**
   * Waits until the container has stopped and no delivery is in progress. An interrupt does not end
   * the wait, because the agent would interpret a return as the end of the work. The interrupt is
   * forwarded to the delivering threads instead.
   */
  void awaitStopped() {
    awaitStoppedOr(() -> false);
  }

  /**
   * Waits like {@link #awaitStopped}, but returns early once the run {@linkplain #isCutOff is cut
   * off}.
   */
  void awaitStoppedOrCutOff() {
    Work.Scope idle = Work.idle(); // each delivery is watched on its own thread
    try (idle) {
      awaitStoppedOr(this::isCutOff);
    }
  }

  /**
   * Returns whether the lease has expired and no delivery is in progress. No new delivery can begin
   * in that state, so the agent need not wait for a container that is slow to stop, and must not
   * consider it stuck.
   */
  synchronized boolean isCutOff() {
    return lease != null && !lease.isHeld() && lease.remainingToStop().isZero() && isIdle();
  }

  private void awaitStoppedOr(BooleanSupplier alternative) {
    while (!isStopRequested()) {
      try {
        stopRequested.await();
      } catch (InterruptedException e) {
        interruptDeliveries();
      }
    }
    waitUntil(
        () -> {
          BooleanSupplier stopped = hasStopped;
          return (stopped != null && stopped.getAsBoolean() && isIdle())
              || alternative.getAsBoolean();
        },
        this::interruptDeliveries);
  }

  synchronized void interruptDeliveries() {
    deliveries.replaceAll((thread, wasInterrupted) -> true);
    deliveries.keySet().forEach(Thread::interrupt);
  }

  private synchronized boolean isIdle() {
    return deliveries.isEmpty();
  }

  private boolean isLeaseHeld() {
    return lease != null && lease.isHeld();
  }

  private static void waitKeepingInterrupt(BooleanSupplier condition) {
    AtomicBoolean interrupted = new AtomicBoolean();
    waitUntil(condition, () -> interrupted.set(true));
    if (interrupted.get()) {
      Thread.currentThread().interrupt();
    }
  }

  private static void waitUntil(BooleanSupplier condition, Runnable onInterrupt) {
    while (!condition.getAsBoolean()) {
      try {
        Thread.sleep(POLL_MILLIS);
      } catch (InterruptedException e) {
        onInterrupt.run();
      }
    }
  }
}
