package io.baton.example;

import java.sql.Connection;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Checks the database for jobs that ran twice, were lost, or ran under an outdated epoch. The exit
 * code is 0 if the audit passes, 1 if it fails or the jobs did not finish in time, and 2 for
 * invalid arguments.
 *
 * <ul>
 *   <li>{@code --database-url}: the JDBC URL (required)
 *   <li>{@code --wait-seconds}: how long to wait for the jobs that exist at startup (default 20)
 * </ul>
 */
public final class JobAuditMain {
  private static final Set<String> OPTIONS =
      new TreeSet<>(Set.of("--database-url", "--wait-seconds"));

  private static final int POLL_MILLIS = 50;

  private JobAuditMain() {}

  /** Prints the result of the audit and exits. */
  public static void main(String[] args) throws Exception {
    JobDatabase database;
    int waitSeconds;
    try {
      CommandLineArguments arguments = CommandLineArguments.parse(args, OPTIONS);
      database = new JobDatabase(arguments.required("--database-url"));
      waitSeconds = arguments.number("--wait-seconds", 20);
    } catch (IllegalArgumentException e) {
      System.err.println("audit: " + e.getMessage());
      System.exit(2);
      return;
    }
    try (Connection connection = database.connect()) {
      long last = JobAudit.newestJob(connection);
      awaitDone(connection, last, waitSeconds);
      JobAudit audit = JobAudit.read(connection, last);
      print(audit);
      System.exit(audit.isSuccessful() ? 0 : 1);
    }
  }

  private static void awaitDone(Connection connection, long last, int waitSeconds)
      throws Exception {
    long start = System.nanoTime();
    while (JobAudit.countPending(connection, last) > 0
        && System.nanoTime() - start < TimeUnit.SECONDS.toNanos(waitSeconds)) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private static void print(JobAudit audit) {
    System.out.printf("jobs submitted            %6d%n", audit.jobs());
    System.out.printf("jobs that ran twice       %6d%n", audit.ranTwice());
    System.out.printf("jobs that were lost       %6d%n", audit.lost());
    System.out.printf("epochs always increased   %6s%n", audit.epochsIncrease() ? "yes" : "NO");
    for (JobAudit.EpochSpan span : audit.epochSpans()) {
      System.out.printf("  epoch %-6d %-12s %6d jobs%n", span.epoch(), span.member(), span.runs());
    }
    System.out.println(audit.isSuccessful() ? "audit passed" : "AUDIT FAILED");
  }
}
