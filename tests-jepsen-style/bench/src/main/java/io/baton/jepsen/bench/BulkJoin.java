package io.baton.jepsen.bench;

import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/** Opens many sessions with limited concurrency, as happens when a fleet of services starts. */
public final class BulkJoin {
  private static final int MAX_IN_FLIGHT = 256;

  private BulkJoin() {}

  /** Opens all sessions of the set, and blocks until they are open. */
  public static void joinAll(SessionSet sessions) throws InterruptedException {
    Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
    AtomicReference<Throwable> failed = new AtomicReference<>();
    for (int i = 0; i < sessions.size() && failed.get() == null; i++) {
      permits.acquire();
      var _ =
          sessions
              .join(i)
              .whenComplete((response, failure) -> {
                failed.compareAndSet(null, failure);
                permits.release();
              });
    }
    permits.acquire(MAX_IN_FLIGHT);
    if (failed.get() != null) {
      throw new CompletionException(failed.get());
    }
  }
}
