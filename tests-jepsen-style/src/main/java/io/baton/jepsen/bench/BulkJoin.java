package io.baton.jepsen.bench;

import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/** Opens many sessions with limited concurrency, as happens when a fleet of services starts. */
public final class BulkJoin {
  private static final int AT_ONCE = 256;

  private BulkJoin() {}

  /** Opens all sessions of the set, and blocks until they are open. */
  public static void all(SessionSet crowd) throws InterruptedException {
    Semaphore room = new Semaphore(AT_ONCE);
    AtomicReference<Throwable> failed = new AtomicReference<>();
    for (int i = 0; i < crowd.size() && failed.get() == null; i++) {
      room.acquire();
      var unused =
          crowd
              .join(i)
              .whenComplete(
                  (answer, failure) -> {
                    failed.compareAndSet(null, failure);
                    room.release();
                  });
    }
    room.acquire(AT_ONCE);
    if (failed.get() != null) {
      throw new CompletionException(failed.get());
    }
  }
}
