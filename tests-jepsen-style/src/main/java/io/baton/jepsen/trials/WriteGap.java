package io.baton.jepsen.trials;

import com.google.common.util.concurrent.Uninterruptibles;
import io.baton.operator.internal.Failure;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A thread that changes a group again and again, and notes how long it ever waited. */
final class WriteGap implements AutoCloseable {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Commands commands;
  private final Thread thread;
  private final AtomicLong longestNanos = new AtomicLong();
  private volatile boolean ended;

  WriteGap(List<String> endpoints, String group, Transcript transcript) {
    commands = new Commands(endpoints);
    commands.create(group, 5_000);
    thread = new Thread(() -> write(group, transcript), "write-gap");
    thread.start();
  }

  private void write(String group, Transcript transcript) {
    for (int n = 0; !ended; n++) {
      long begun = System.nanoTime();
      try {
        commands.change(group, 20_000 + n % 2);
      } catch (Failure failure) {
        transcript.broken("a write failed: %s", failure.lines());
      }
      longestNanos.accumulateAndGet(System.nanoTime() - begun, Math::max);
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** Since it was last asked. */
  long longestMillis() {
    return TimeUnit.NANOSECONDS.toMillis(longestNanos.getAndSet(0));
  }

  @Override
  public void close() {
    ended = true;
    Uninterruptibles.joinUninterruptibly(thread);
    commands.close();
  }
}
