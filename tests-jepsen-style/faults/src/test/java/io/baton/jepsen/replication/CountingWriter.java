package io.baton.jepsen.replication;

import io.baton.jepsen.server.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Writes increasing numbers through a direct client on every node, and records the acknowledged
 * ones. It never asks who the primary is, so its pauses contain no routing delay, and it reaches
 * every node that accepts writes. Thread-safe.
 */
final class CountingWriter implements AutoCloseable {
  private static final long WRITE_INTERVAL_MILLIS = 50;
  private static final long RETRY_INTERVAL_MILLIS = 100;

  /** Longer than any freeze, so that a thawed primary still has its client. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Database database;
  private final AtomicLong counter = new AtomicLong();
  private final List<Commit> commits = new ArrayList<>();
  private final ExecutorService clients = Executors.newCachedThreadPool();

  CountingWriter(Database database) {
    this.database = database;
  }

  void start(Server node) {
    clients.execute(() -> {
      try {
        while (!clients.isShutdown()) {
          try (DatabaseClient client = database.connect(node, TIMEOUT)) {
            write(client, node.machine().name());
          } catch (IOException unavailable) {
            TimeUnit.MILLISECONDS.sleep(RETRY_INTERVAL_MILLIS);
          }
        }
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private void write(DatabaseClient client, String node) throws IOException, InterruptedException {
    long streak = counter.incrementAndGet();
    while (!clients.isShutdown()) {
      long number = counter.incrementAndGet();
      long sentNanos = System.nanoTime();
      if (client.write(number)) {
        synchronized (this) {
          commits.add(new Commit(number, node, streak, sentNanos, System.nanoTime()));
        }
        TimeUnit.MILLISECONDS.sleep(WRITE_INTERVAL_MILLIS);
      } else {
        streak = number;
        TimeUnit.MILLISECONDS.sleep(RETRY_INTERVAL_MILLIS);
      }
    }
  }

  synchronized CommitHistory history() {
    return new CommitHistory(List.copyOf(commits));
  }

  /** Waits for a matching commit that is sent after this call. Returns empty on timeout. */
  Optional<Commit> next(Duration timeout, Predicate<Commit> filter) throws InterruptedException {
    long start = System.nanoTime();
    while (System.nanoTime() - start < timeout.toNanos()) {
      TimeUnit.MILLISECONDS.sleep(WRITE_INTERVAL_MILLIS);
      synchronized (this) {
        for (int i = commits.size() - 1;
            i >= 0 && commits.get(i).acknowledgedNanos() > start;
            i--) {
          if (commits.get(i).sentNanos() > start && filter.test(commits.get(i))) {
            return Optional.of(commits.get(i));
          }
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    clients.shutdownNow();
  }
}
