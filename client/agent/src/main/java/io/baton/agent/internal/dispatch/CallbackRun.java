package io.baton.agent.internal.dispatch;

import io.baton.agent.internal.base.ExitDetector;
import io.baton.agent.internal.base.FailureText;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call to a listener. It can be interrupted by other threads, and reports its result when it
 * completes.
 */
public final class CallbackRun implements Runnable {
  /** The listener invocation to run. */
  public interface Call {
    CompletionStage<?> call() throws Exception;
  }

  private static final long RETRY_DELAY_NANOS = 10_000_000;

  private final Call call;
  private final BooleanSupplier urgent;
  private final Consumer<@Nullable String> onResult;
  private final AtomicBoolean begun = new AtomicBoolean();
  private final AtomicBoolean completed = new AtomicBoolean();
  private @Nullable Thread thread;
  private volatile @Nullable Throwable thrown;
  private boolean interrupted;

  /**
   * Creates a call.
   *
   * @param urgent returns whether the call must not wait for a thread
   * @param onResult called once, on an arbitrary thread, with a description of the error, or with
   *     null on success
   */
  public CallbackRun(Call call, BooleanSupplier urgent, Consumer<@Nullable String> onResult) {
    this.call = call;
    this.urgent = urgent;
    this.onResult = onResult;
  }

  public boolean isUrgent() {
    return urgent.getAsBoolean();
  }

  public boolean hasBegun() {
    return begun.get();
  }

  /** Invokes the listener once, even if this object was submitted to several threads. */
  @Override
  public void run() {
    if (begun.compareAndSet(false, true)) {
      call();
    }
  }

  private void call() {
    CompletionStage<?> stage;
    attachThread();
    try {
      stage =
          Objects.requireNonNull(
              call.call(), "the listener returned null instead of a CompletionStage");
    } catch (Throwable e) {
      detachThread();
      complete(e);
      return;
    }
    detachThread();
    while (!trySubscribe(stage)) {
      LockSupport.parkNanos(RETRY_DELAY_NANOS);
    }
  }

  /**
   * Subscribes to the stage's completion. Returns false if there is not enough memory to subscribe.
   * That reveals nothing about the call's result, so the caller retries.
   */
  private boolean trySubscribe(CompletionStage<?> stage) {
    try {
      stage.whenComplete((result, error) -> complete(error));
    } catch (OutOfMemoryError e) {
      return false;
    } catch (Throwable e) {
      complete(e);
    }
    return true;
  }

  private void complete(@Nullable Throwable error) {
    if (completed.compareAndSet(false, true)) {
      thrown = error;
      while (!tryDeliver(error)) {
        LockSupport.parkNanos(RETRY_DELAY_NANOS);
      }
    }
  }

  /**
   * Delivers the result. Returns false if the receiver throws, for example because it is out of
   * memory. The caller retries, because the core makes no progress without the result.
   */
  private boolean tryDeliver(@Nullable Throwable error) {
    try {
      onResult.accept(error == null ? null : FailureText.of(error));
      return true;
    } catch (Throwable e) {
      return false;
    }
  }

  /** Returns the call's exception, or null if the call has not completed or has succeeded. */
  public @Nullable Throwable thrown() {
    return thrown;
  }

  private synchronized void attachThread() {
    thread = Thread.currentThread();
    if (interrupted) {
      thread.interrupt();
    }
  }

  /**
   * Detaches the thread and clears its interrupt flag, so that an interrupt of this call cannot
   * affect the thread's next task.
   */
  private synchronized void detachThread() {
    thread = null;
    Thread.interrupted();
  }

  /** Returns whether the call has completed. */
  public boolean isCompleted() {
    return completed.get();
  }

  public synchronized boolean isExiting() {
    return ExitDetector.isInExit(thread);
  }

  public synchronized boolean isOnThisThread() {
    return thread == Thread.currentThread();
  }

  /** Interrupts the call, either now or as soon as it begins. */
  public synchronized void interrupt() {
    interrupted = true;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
