package io.baton.run.recipe;

import io.baton.run.MonotonicDeadline;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A timeout that starts over whenever the service has made progress. It polls until it is closed.
 */
final class ProgressTimeout implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Describes the service's slow work. Each new text is evidence of progress. */
  interface Source {
    String progress() throws IOException, InterruptedException;
  }

  private final CompletableFuture<Boolean> expired = new CompletableFuture<>();
  private final Thread thread;

  ProgressTimeout(Source source, Duration limit) {
    thread = new Thread(() -> watch(source, limit), "baton-progress-timeout");
    thread.setDaemon(true);
    thread.start();
  }

  /** Completes when there has been no progress for the whole limit. */
  CompletableFuture<?> expiry() {
    return expired;
  }

  private void watch(Source source, Duration limit) {
    MonotonicDeadline deadline = MonotonicDeadline.after(limit);
    String last = "";
    try {
      while (!deadline.hasPassed()) {
        TimeUnit.NANOSECONDS.sleep(deadline.atMost(POLL_INTERVAL).remaining().toNanos());
        String current = poll(source);
        if (!current.isEmpty() && !current.equals(last)) {
          last = current;
          deadline = MonotonicDeadline.after(limit);
        }
      }
      expired.complete(true);
    } catch (InterruptedException closed) {
      // The work has ended.
    }
  }

  private static String poll(Source source) throws InterruptedException {
    try {
      return source.progress();
    } catch (IOException noEvidence) {
      return "";
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
