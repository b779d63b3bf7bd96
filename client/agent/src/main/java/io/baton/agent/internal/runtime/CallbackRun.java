package io.baton.agent.internal.runtime;

import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call to a listener. It can be interrupted by other threads, and reports its result when it completes.
 */
public final class CallbackRun implements Runnable {
  /**
   * The listener invocation to run.
   */
  interface Call {
    CompletionStage<?> call() throws Exception;
  }

  private static final long PAUSE_NANOS = 10_000_000;

  private final Call call;
  private final BooleanSupplier urgent;
  private final Consumer<@Nullable String> returned;
  private final AtomicBoolean begun = new AtomicBoolean();
  private final AtomicBoolean told = new AtomicBoolean();
  private @Nullable Thread thread;
  private volatile @Nullable Throwable thrown;
  private boolean interrupted;

  /**
   * Creates a call.
   * @param urgent returns whether the call must not wait for a thread
   * @param returned called once, on an arbitrary thread, with a description of the error, or with null on success
   */
  CallbackRun(Call call, BooleanSupplier urgent, Consumer<@Nullable String> returned) {
    this.call = call;
    this.urgent = urgent;
    this.returned = returned;
  }

  boolean mustRun() {
    return urgent.getAsBoolean();
  }

  boolean hasBegun() {
    return begun.get();
  }

  /**
   * Invokes the listener once, even if this object was submitted to several threads.
   */
  @Override
  public void run() {
    if (begun.compareAndSet(false, true)) {
      call();
    }
  }

  private void call() {
    CompletionStage<?> stage;
    begin();
    try {
      stage = Objects.requireNonNull(call.call(), "the listener returned null instead of a CompletionStage");
    } catch (Throwable e) {
      end();
      tell(e);
      return;
    }
    end();
    while (!follows(stage)) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /**
   * Subscribes to the stage's completion. Returns false if there is not enough memory to subscribe. That reveals nothing about the call's result, so the caller retries.
   */
  private boolean follows(CompletionStage<?> stage) {
    try {
      stage.whenComplete((nothing, error) -> tell(error));
    } catch (OutOfMemoryError e) {
      return false;
    } catch (Throwable e) {
      tell(e);
    }
    return true;
  }

  private void tell(@Nullable Throwable error) {
    if (told.compareAndSet(false, true)) {
      thrown = error;
      String text = error == null ? null : describe(error);
      while (!hears(text)) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  /**
   * Delivers the result. Returns false if the receiver throws, for example because it is out of memory. The caller retries, because the core makes no progress without the result.
   */
  private boolean hears(@Nullable String text) {
    try {
      returned.accept(text);
      return true;
    } catch (Throwable e) {
      return false;
    }
  }

  /**
   * Returns the call's exception, or null if the call has not completed or has succeeded.
   */
  @Nullable Throwable thrown() {
    return thrown;
  }

  /**
   * Describes a user's exception, even if its {@code toString} throws.
   */
  public static String describe(Throwable error) {
    try {
      return String.valueOf(error.toString());
    } catch (Throwable e) {
      return error.getClass().getName();
    }
  }

  private synchronized void begin() {
    thread = Thread.currentThread();
    if (interrupted) {
      thread.interrupt();
    }
  }

  /**
   * Detaches the thread and clears its interrupt flag, so that an interrupt of this call cannot affect the thread's next task.
   */
  private synchronized void end() {
    thread = null;
    Thread.interrupted();
  }

  /**
   * Returns whether the call has completed.
   */
  boolean isOver() {
    return told.get();
  }

  synchronized boolean isExiting() {
    return ExitDetector.isIn(thread);
  }

  synchronized boolean isOnThisThread() {
    return thread == Thread.currentThread();
  }

  /**
   * Interrupts the call, either now or as soon as it begins.
   */
  synchronized void interrupt() {
    interrupted = true;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
