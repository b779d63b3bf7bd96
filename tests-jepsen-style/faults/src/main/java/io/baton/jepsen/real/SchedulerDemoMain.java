package io.baton.jepsen.real;

import io.baton.jepsen.addresses.RoutedService;
import io.baton.jepsen.addresses.RoutingMethod;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Need;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The entry point of {@code scripts/demo-real}. Submits jobs to a scheduler during a switchover and
 * several failures, and checks that each accepted job is executed exactly once.
 */
public final class SchedulerDemoMain {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final long SECONDS_PER_EVENT = 6;
  private static final int EXIT_SKIPPED = 77;

  private SchedulerDemoMain() {}

  /** A switchover or a fault that affects the active node or its database. */
  private interface Event {
    void trigger() throws InterruptedException;
  }

  /**
   * Runs the demo. Exits with 0 if no job was lost or executed twice, and with 77 if a required
   * program is not installed.
   */
  public static void main(String[] arguments) throws Exception {
    if (!Need.POSTGRES.isMet() || !Need.HAPROXY.isMet()) {
      System.out.println("skipped: a program is missing: apt install postgresql haproxy");
      System.exit(EXIT_SKIPPED);
    }
    System.exit(run(System.out) ? 0 : 1);
  }

  private static boolean run(PrintStream out) throws Exception {
    try (Testbed testbed = new Testbed();
        Postgres database = Postgres.start(testbed.machine("database"))) {
      try (Connection connection = database.connect()) {
        JobLedger.createTables(connection);
      }
      testbed.startCluster(3);
      RoutedService cluster =
          new RoutedService(
              testbed, GroupSpec.getDefaultInstance(), port -> runArguments(port, database.url()));
      var _ = cluster.awaitActiveAndStandby();
      int port = cluster.startRouting(RoutingMethod.POLLED);
      Set<String> accepted;
      out.println("| event | jobs accepted | rejected and retried | longest pause, s |");
      out.println("| --- | --- | --- | --- |");
      try (JobClients clients = new JobClients(port)) {
        runEvent(out, clients, "none", () -> {});
        runEvent(out, clients, "switchover", cluster::switchover);
        runEvent(
            out,
            clients,
            "kill -9 of the scheduler",
            () -> cluster.kill(cluster.awaitActiveAndStandby()));
        runEvent(
            out,
            clients,
            "the active node is frozen",
            () -> cluster.freeze(cluster.awaitActiveAndStandby()));
        runEvent(out, clients, "PostgreSQL is restarted", database::restart);
        accepted = clients.accepted();
      }
      boolean passed = verifyJobs(out, database, accepted);
      if (!passed) {
        testbed.keepFiles();
      }
      return passed;
    }
  }

  private static List<String> runArguments(int port, String database) {
    return List.of(
        "--",
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-Xmx128m",
        "-Dsun.net.httpserver.nodelay=true",
        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
        "-cp",
        System.getProperty("java.class.path"),
        SchedulerMain.class.getName(),
        Integer.toString(port),
        database);
  }

  private static void runEvent(PrintStream out, JobClients clients, String title, Event event)
      throws InterruptedException {
    int before = clients.accepted().size();
    clients.resetCounters();
    event.trigger();
    TimeUnit.SECONDS.sleep(SECONDS_PER_EVENT);
    Await.until("a job to be accepted again", TIMEOUT, () -> clients.accepted().size() > before);
    out.printf(
        Locale.ROOT,
        "| %s | %d | %d | %.1f |%n",
        title,
        clients.accepted().size() - before,
        clients.rejections(),
        clients.longestPauseMillis() / 1e3);
  }

  /**
   * Prints the totals, and returns whether every accepted job was executed exactly once and not
   * with a stale epoch.
   */
  private static boolean verifyJobs(PrintStream out, Postgres database, Set<String> accepted)
      throws SQLException, InterruptedException {
    try (Connection connection = database.connect()) {
      Set<String> missing = new TreeSet<>(accepted);
      long end = System.nanoTime() + TIMEOUT.toNanos();
      while (!missing.isEmpty() && System.nanoTime() - end < 0) {
        missing.removeAll(JobLedger.executedJobs(connection));
        TimeUnit.MILLISECONDS.sleep(100);
      }
      long duplicates = JobLedger.countDuplicates(connection);
      long stale = JobLedger.countStaleExecutions(connection);
      out.printf(
          "%n%d jobs accepted: %d lost, %d duplicated, %d executed with a stale epoch.%n",
          accepted.size(), missing.size(), duplicates, stale);
      return missing.isEmpty() && duplicates == 0 && stale == 0;
    }
  }
}
