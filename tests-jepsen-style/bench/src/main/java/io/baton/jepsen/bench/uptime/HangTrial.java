package io.baton.jepsen.bench.uptime;

import io.baton.jepsen.bench.uptime.Workers.Worker;
import io.baton.jepsen.machine.Await;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Exposes a holder that has a standby to one {@link Hang}. Trials can share a cluster. */
public final class HangTrial {
  /** The titles of the metrics state this time. */
  private static final Duration OBSERVATION = Duration.ofSeconds(90);

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private HangTrial() {}

  /**
   * Returns the seconds from the holder's last output to the standby's first, or infinity if the
   * standby did not work while it was observed.
   */
  public static double secondsWithoutWork(ElectionService system, Hang hang)
      throws InterruptedException {
    Workers workers = system.createWorkers(Outage.USUAL_TTL_MILLIS, hang.maxSilence());
    Work holder = new Work("holder");
    Work standby = new Work("standby");
    Worker first = workers.start(holder);
    awaitOutput(holder);
    Worker second = workers.start(standby);
    try {
      boolean failedOver;
      try (first) {
        // The hang begins after Baton's settle time, and anywhere between two renewals.
        TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(6_000, 9_000));
        if (standby.firstOutputNanos().isPresent()) {
          throw new IllegalStateException("the holder lost its role while it was healthy");
        }
        holder.replaceStep(hang::block);
        failedOver = observe(standby);
      }
      // "Never" counts only if the standby can take over once the holder's session has ended.
      awaitOutput(standby);
      long nanos =
          standby.firstOutputNanos().orElseThrow() - holder.lastOutputNanos().orElseThrow();
      return failedOver ? nanos / 1e9 : Double.POSITIVE_INFINITY;
    } finally {
      second.close();
    }
  }

  private static boolean observe(Work standby) throws InterruptedException {
    long endNanos = System.nanoTime() + OBSERVATION.toNanos();
    while (standby.firstOutputNanos().isEmpty() && System.nanoTime() - endNanos < 0) {
      TimeUnit.MILLISECONDS.sleep(500);
    }
    return standby.firstOutputNanos().isPresent();
  }

  private static void awaitOutput(Work work) throws InterruptedException {
    Await.until("output of the " + work.name(), TIMEOUT, () -> work.firstOutputNanos().isPresent());
  }
}
