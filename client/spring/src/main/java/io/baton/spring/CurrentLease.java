package io.baton.spring;

import io.baton.agent.Lease;
import org.jspecify.annotations.Nullable;

/** The lease under which an {@link OnlyWhileActive} method runs: its epoch fences the writes. */
public final class CurrentLease {
  private static final ThreadLocal<Lease> OF_THREAD = new ThreadLocal<>();

  private CurrentLease() {}

  /**
   * That of this thread, also where it has ended meanwhile.
   *
   * @throws IllegalStateException the thread is in no such method
   */
  public static Lease get() {
    Lease lease = OF_THREAD.get();
    if (lease == null) {
      throw new IllegalStateException("this thread is in no @OnlyWhileActive method");
    }
    return lease;
  }

  static boolean isSet() {
    return OF_THREAD.get() != null;
  }

  /** Returns the one before. */
  static @Nullable Lease replace(@Nullable Lease next) {
    Lease before = OF_THREAD.get();
    if (next == null) {
      OF_THREAD.remove();
    } else {
      OF_THREAD.set(next);
    }
    return before;
  }
}
