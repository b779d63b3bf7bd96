package io.baton.jepsen.trials.load;

import com.google.common.util.concurrent.Uninterruptibles;
import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.trials.TrialLog;
import io.baton.operator.internal.CommandFailure;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Updates a group continuously on its own thread, and records the highest write latency. */
public final class WriteGapProbe implements AutoCloseable {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final AdminClient adminClient;
  private final Thread thread;
  private final AtomicLong longestNanos = new AtomicLong();
  private volatile boolean stopped;

  public WriteGapProbe(List<String> endpoints, String group, TrialLog log) {
    adminClient = new AdminClient(endpoints);
    adminClient.create(group, 5_000);
    thread = new Thread(() -> write(group, log), "write-gap");
    thread.start();
  }

  private void write(String group, TrialLog log) {
    for (int n = 0; !stopped; n++) {
      long startNanos = System.nanoTime();
      try {
        adminClient.updatePromoteDeadline(group, 20_000 + n % 2);
      } catch (CommandFailure failure) {
        log.recordViolation("a write failed: %s", failure.lines());
      }
      longestNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max);
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** Returns the highest write latency since the previous call. */
  long getAndResetLongestMillis() {
    return TimeUnit.NANOSECONDS.toMillis(longestNanos.getAndSet(0));
  }

  @Override
  public void close() {
    stopped = true;
    Uninterruptibles.joinUninterruptibly(thread);
    adminClient.close();
  }
}
