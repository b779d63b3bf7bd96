package io.baton.run.unit;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Waits until a service has adopted its units. If that takes long, it shows the end of the
 * service's log, which says what is missing, such as the group.
 */
final class AdoptionWait {
  /** The service that was started. */
  interface Service {
    boolean hasAdopted();

    boolean isRunning();

    String lastLogLines() throws InterruptedException;
  }

  private static final int POLLS_PER_REPORT = 10;

  private AdoptionWait() {}

  /** Returns once the service has adopted its units. Throws if it exits or the time runs out. */
  static void await(
      Service service, Duration timeout, Duration pollInterval, Consumer<String> progress)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    String shown = "";
    for (int poll = 1; !service.hasAdopted(); poll++) {
      if (!service.isRunning()) {
        throw new IOException("it has exited");
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("timed out after " + timeout.toSeconds() + " s");
      }
      String log = poll % POLLS_PER_REPORT == 0 ? service.lastLogLines() : shown;
      if (!log.equals(shown)) {
        shown = log;
        progress.accept("waiting for the service to adopt the units; its log ends with: " + log);
      }
      Thread.sleep(pollInterval.toMillis());
    }
  }
}
