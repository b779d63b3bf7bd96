package io.baton.agent.internal.runtime;

import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call of a listener: it can be interrupted from outside, and says when it has returned and
 * how.
 */
public final class CallbackRun implements Runnable {
  /** What is called. */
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
   * @param urgent whether it may not wait for a thread
   * @param returned told once, with an error's text or null, on whatever thread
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

  /** Calls once, however many threads it was given to. */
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
      stage = Objects.requireNonNull(call.call(), "the listener returned no stage");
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

  /** False: there is no memory to wait for its end with, which says nothing about that. */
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

  /** False: who is told has no memory for it, say. He has to know, or nothing follows. */
  private boolean hears(@Nullable String text) {
    try {
      returned.accept(text);
      return true;
    } catch (Throwable e) {
      return false;
    }
  }

  /** What it ended with; null while it has not, or where it ended well. */
  @Nullable Throwable thrown() {
    return thrown;
  }

  /** Whatever the user's exception makes of its own text. */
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

  /** No interrupt of this call reaches what the thread does next. */
  private synchronized void end() {
    thread = null;
    Thread.interrupted();
  }

  /** Whether its return has been told. */
  boolean isOver() {
    return told.get();
  }

  synchronized boolean isExiting() {
    return ExitDetector.isIn(thread);
  }

  synchronized boolean isOnThisThread() {
    return thread == Thread.currentThread();
  }

  /** Interrupts the call, now or as soon as it begins. */
  synchronized void interrupt() {
    interrupted = true;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
