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

/** {@code scripts/demo-real}: what happens to jobs while everything that may fail does. */
public final class SchedulerDemoMain {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final long EACH_SECONDS = 6;
  private static final int SKIPPED = 77;

  private SchedulerDemoMain() {}

  /** Something that happens to the node that is at work, or to what it needs. */
  private interface Event {
    void happen() throws InterruptedException;
  }

  /** Exits 0 if no job was lost, and none was done twice; 77 where a program is missing. */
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
        out.println("| event | jobs taken | refused, and asked again | longest pause, s |");
        out.println("| --- | --- | --- | --- |");
        try (JobClients customers = new JobClients(port)) {
          tell(out, customers, "none", () -> {});
          tell(out, customers, "an operator moves it", stage::switchover);
          tell(out, customers, "kill -9 of the scheduler", () -> stage.kill(stage.settle()));
          tell(out, customers, "its node stands still", () -> stage.freeze(stage.settle()));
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
    Await.until("a job is taken again", PATIENCE, () -> customers.accepted().size() > before);
    out.printf(
        Locale.ROOT,
        "| %s | %d | %d | %.1f |%n",
        title,
        customers.accepted().size() - before,
        customers.refusals(),
        customers.longestPauseMillis() / 1e3);
  }

  /** Whether all that was taken has been done, and once. */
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
          "%n%d jobs taken: %d lost, %d doubled, %d done under an epoch that was over.%n",
          accepted.size(), left.size(), doubled, late);
      return left.isEmpty() && doubled == 0 && late == 0;
    }
  }
}
