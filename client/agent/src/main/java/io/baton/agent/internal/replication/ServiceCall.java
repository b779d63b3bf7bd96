package io.baton.agent.internal.replication;

import io.baton.agent.internal.base.FailureText;
import org.jspecify.annotations.Nullable;

/** One call to a replicated service, which other threads can interrupt before or while it runs. */
final class ServiceCall<T> {
  /** The code to call. */
  interface Body<T> {
    @Nullable T call() throws Exception;
  }

  private @Nullable Thread thread;
  private boolean interrupted;
  private volatile @Nullable Throwable thrown;

  /** Makes the call on this thread. Returns null if it fails. */
  @Nullable T run(Body<T> body) {
    try {
      attachThread();
      return body.call();
    } catch (Throwable e) {
      thrown = e;
      return null;
    } finally {
      detachThread();
    }
  }

  private synchronized void attachThread() throws InterruptedException {
    if (interrupted) {
      throw new InterruptedException();
    }
    thread = Thread.currentThread();
  }

  private synchronized void detachThread() {
    thread = null;
    Thread.interrupted();
  }

  /** Interrupts the call once, so that it can clean up undisturbed. */
  synchronized void interrupt() {
    if (!interrupted && thread != null) {
      thread.interrupt();
    }
    interrupted = true;
  }

  synchronized boolean wasInterrupted() {
    return interrupted;
  }

  /** Returns the cluster's text for why the call failed, or null if it succeeded. */
  @Nullable String error() {
    Throwable failure = thrown;
    return failure == null ? null : FailureText.of(failure);
  }

  /** Returns the exception if it says more than {@link #error} does, and null otherwise. */
  @Nullable Throwable details() {
    Throwable failure = thrown;
    return failure != null && FailureText.omitsDetails(failure) ? failure : null;
  }
}
