package io.baton.coordinator.wiring;

import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.service.Ticker;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Holds client requests briefly while a dead leader is replaced. Clients retry a rejected request
 * at once, and those retries would take the CPU time that the election needs. A held request is
 * served, or redirected to the new leader, as soon as there is one.
 *
 * <p>The methods may be called from any thread. The fields are owned by the core thread.
 */
final class ElectionGate implements CoreQueue {
  /** Less than the 500 ms that an agent waits at least for its stream to open. */
  static final long MAX_HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  /** The held requests run in one go, which must not delay rounds or the watchdog for long. */
  static final int MAX_HELD = 500;

  private static final long CHECK_INTERVAL_MILLIS = 5;

  private final CoreQueue core;
  private final Ticker ticker;
  private final Executor nextCheck;
  private final Queue<Runnable> held = new ArrayDeque<>();
  private boolean holding;

  ElectionGate(CoreQueue core, Ticker ticker) {
    this(
        core,
        ticker,
        CompletableFuture.delayedExecutor(CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS, core));
  }

  /**
   * Creates an open gate.
   *
   * @param nextCheck runs a task on the core thread after a short delay
   */
  ElectionGate(CoreQueue core, Ticker ticker, Executor nextCheck) {
    this.core = core;
    this.ticker = ticker;
    this.nextCheck = nextCheck;
  }

  /** Holds requests until the condition, which is checked on the core thread, is true. */
  void holdUntil(BooleanSupplier elected) {
    long deadlineNanos = ticker.nanos() + MAX_HOLD_NANOS;
    core.execute(() -> {
      holding = true;
      check(elected, deadlineNanos);
    });
  }

  private void check(BooleanSupplier elected, long deadlineNanos) {
    if (elected.getAsBoolean() || ticker.nanos() - deadlineNanos >= 0) {
      release();
    } else {
      nextCheck.execute(() -> check(elected, deadlineNanos));
    }
  }

  private void release() {
    holding = false;
    while (!held.isEmpty()) {
      held.remove().run();
    }
  }

  @Override
  public boolean offer(Runnable work) {
    return lane(Lane.SESSIONS).offer(work);
  }

  @Override
  public void execute(Runnable work) {
    lane(Lane.SESSIONS).execute(work);
  }

  @Override
  public CoreQueue lane(Lane lane) {
    CoreQueue queue = core.lane(lane);
    return new CoreQueue() {
      @Override
      public boolean offer(Runnable work) {
        return queue.offer(() -> runOrHold(work));
      }

      // These tasks are held too, because the end of a call must not overtake its start.
      @Override
      public void execute(Runnable work) {
        queue.execute(() -> runOrHold(work));
      }
    };
  }

  private void runOrHold(Runnable work) {
    held.add(work);
    if (!holding || held.size() >= MAX_HELD) {
      release();
    }
  }
}
