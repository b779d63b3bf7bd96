package io.baton.jepsen.real;

import io.baton.jepsen.addresses.RoutingCluster;
import io.baton.jepsen.addresses.RoutingMethod;
import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.database.DatabaseServer;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The entry point of {@code scripts/demo-real}. Submits jobs to a scheduler during a switchover and
 * several failures, and checks that each accepted job is executed exactly once.
 */
public final class SchedulerDemoMain {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final long EACH_SECONDS = 6;
  private static final int SKIPPED = 77;

  private SchedulerDemoMain() {}

  /** A switchover or a fault that affects the active node or its database. */
  private interface Event {
    void happen() throws InterruptedException;
  }

  /**
   * Runs the demo. Exits with 0 if no job was lost or executed twice, and with 77 if a required
   * program is not installed.
   */
  public static void main(String[] arguments) throws Exception {
    Optional<String> obstacle =
        Stream.of(DatabaseServer.Kind.POSTGRESQL.obstacle(), RoutingMethod.POLLED.obstacle())
            .flatMap(Optional::stream)
            .findFirst();
    if (obstacle.isPresent()) {
      System.out.println("skipped: " + obstacle.get());
      System.exit(SKIPPED);
    }
    System.exit(run(System.out) ? 0 : 1);
  }

  private static boolean run(PrintStream out) throws Exception {
    try (DatabaseServer database = DatabaseServer.start(DatabaseServer.Kind.POSTGRESQL)) {
      try (Connection connection = database.connect()) {
        JobLedger.open(connection);
      }
      try (RoutingCluster stage = RoutingCluster.open(port -> supervised(port, database.url()))) {
        String unused = stage.settle();
        int port = stage.lead(RoutingMethod.POLLED);
        Set<String> accepted;
        out.println("| event | jobs accepted | rejected and retried | longest pause, s |");
        out.println("| --- | --- | --- | --- |");
        try (JobClients customers = new JobClients(port)) {
          tell(out, customers, "none", () -> {});
          tell(out, customers, "switchover", stage::switchover);
          tell(out, customers, "kill -9 of the scheduler", () -> stage.kill(stage.settle()));
          tell(out, customers, "the active node is frozen", () -> stage.freeze(stage.settle()));
          tell(out, customers, "PostgreSQL is restarted", database::restart);
          accepted = customers.accepted();
        }
        boolean kept = balance(out, database, accepted);
        if (!kept) {
          out.println("logs are in " + stage.keepFiles());
        }
        return kept;
      }
    }
  }

  private static List<String> supervised(int port, String database) {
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

  private static void tell(PrintStream out, JobClients customers, String title, Event event)
      throws InterruptedException {
    int before = customers.accepted().size();
    customers.begin();
    event.happen();
    TimeUnit.SECONDS.sleep(EACH_SECONDS);
    Await.until("a job to be accepted again", PATIENCE, () -> customers.accepted().size() > before);
    out.printf(
        Locale.ROOT,
        "| %s | %d | %d | %.1f |%n",
        title,
        customers.accepted().size() - before,
        customers.refusals(),
        customers.longestPauseMillis() / 1e3);
  }

  /**
   * Prints the totals, and returns whether every accepted job was executed exactly once and not
   * with a stale epoch.
   */
  private static boolean balance(PrintStream out, DatabaseServer database, Set<String> accepted)
      throws SQLException, InterruptedException {
    try (Connection connection = database.connect()) {
      Set<String> left = new TreeSet<>(accepted);
      long end = System.nanoTime() + PATIENCE.toNanos();
      while (!left.isEmpty() && System.nanoTime() - end < 0) {
        left.removeAll(JobLedger.done(connection));
        TimeUnit.MILLISECONDS.sleep(100);
      }
      long doubled = JobLedger.doubled(connection);
      long late = JobLedger.late(connection);
      out.printf(
          "%n%d jobs accepted: %d lost, %d duplicated, %d executed with a stale epoch.%n",
          accepted.size(), left.size(), doubled, late);
      return left.isEmpty() && doubled == 0 && late == 0;
    }
  }
}
