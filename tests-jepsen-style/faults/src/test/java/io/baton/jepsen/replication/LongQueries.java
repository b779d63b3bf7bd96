package io.baton.jepsen.replication;

import io.baton.jepsen.server.Postgres;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs long reports on one replica after the other, while the primary refills their table from time
 * to time. The replica's replay then stops until its report has ended. Thread-safe.
 */
final class LongQueries implements AutoCloseable {
  static final String SCHEMA = "CREATE TABLE report (number int) TABLESPACE fast";
  private static final String REPORT = "SELECT pg_sleep(15), count(*) FROM report";
  private static final String REFILL =
      "TRUNCATE report; INSERT INTO report SELECT generate_series(1, 1000)";

  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
  private final AtomicInteger completed = new AtomicInteger();

  LongQueries(List<Postgres> nodes) {
    Runnable reports =
        () ->
            nodes.stream()
                .filter(node -> run(node, true, REPORT))
                .forEach(node -> completed.incrementAndGet());
    var unusedReports = threads.scheduleWithFixedDelay(reports, 0, 1, TimeUnit.SECONDS);
    Runnable refills = () -> nodes.forEach(node -> run(node, false, REFILL));
    var unusedRefills = threads.scheduleWithFixedDelay(refills, 45, 45, TimeUnit.SECONDS);
  }

  /** Returns false if the node has the other role, or if a fault ends the statement. */
  private static boolean run(Postgres node, boolean onReplica, String sql) {
    try (PostgresClient client = new PostgresClient(node, Duration.ofSeconds(30))) {
      if (client.execute("SELECT pg_is_in_recovery()").equals("t") != onReplica) {
        return false;
      }
      client.execute(sql);
      return true;
    } catch (IOException unavailable) {
      return false;
    }
  }

  int completed() {
    return completed.get();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
