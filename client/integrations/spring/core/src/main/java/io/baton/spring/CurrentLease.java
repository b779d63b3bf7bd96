package io.baton.spring;

import io.baton.agent.Lease;
import io.baton.spring.internal.LeaseScope;

/**
 * Gives a guarded method the lease that it runs under.
 *
 * <pre>{@code
 * storage.put(key, value, CurrentLease.get().epoch());
 * }</pre>
 */
public final class CurrentLease {
  private CurrentLease() {}

  /**
   * Returns the lease of the innermost guarded method on this thread, even if it has ended.
   *
   * @throws IllegalStateException if the thread is not in an {@link OnlyWhileActive} or {@link
   *     OnActive} method, or in a guarded message listener
   */
  public static Lease get() {
    return LeaseScope.current()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "no lease: this thread is not in an @OnlyWhileActive method. Calls from within"
                        + " the same bean are not guarded. To run without coordinators, set"
                        + " baton.local=true instead of baton.enabled=false"));
  }
}
