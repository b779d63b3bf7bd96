package io.baton.example;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.h2.tools.Server;

/**
 * Runs the example's database in a separate process: an H2 server on the loopback interface, and a
 * client that submits jobs at a steady rate, unless the nodes cannot keep up.
 *
 * <ul>
 *   <li>{@code --port}: the TCP port (default 9092), or 0 for any free port
 *   <li>{@code --dir}: the data directory (default: the working directory)
 *   <li>{@code --jobs-per-second}: the submission rate (default 50), or 0 to submit no jobs
 * </ul>
 */
public final class DatabaseMain {
  private static final Set<String> OPTIONS =
      new TreeSet<>(Set.of("--port", "--dir", "--jobs-per-second"));

  /** On a slow machine, a longer queue would not be empty by the time that the audit gives up. */
  private static final int MAX_BACKLOG = 100;

  private DatabaseMain() {}

  /** Runs until the process is stopped. */
  public static void main(String[] args) throws Exception {
    CommandLineArguments arguments;
    int port;
    int jobsPerSecond;
    try {
      arguments = CommandLineArguments.parse(args, OPTIONS);
      port = arguments.number("--port", 9092);
      jobsPerSecond = arguments.number("--jobs-per-second", 50);
    } catch (IllegalArgumentException e) {
      System.err.println("database: " + e.getMessage());
      System.exit(2);
      return;
    }
    Path dir = Files.createDirectories(Path.of(arguments.orElse("--dir", "."))).toAbsolutePath();
    Server server = serve(dir, port);
    JobDatabase database =
        new JobDatabase("jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/./jobs");
    database.createSchema();
    EventOutput.print("database-ready", "url=" + database.url());
    if (jobsPerSecond > 0) {
      submitForever(database, TimeUnit.SECONDS.toNanos(1) / jobsPerSecond);
    }
  }

  private static Server serve(Path dir, int port) throws SQLException {
    // By default H2 listens on all interfaces. It reads this property only once.
    System.setProperty("h2.bindAddress", "127.0.0.1");
    return Server.createTcpServer(
            "-tcpPort", Integer.toString(port), "-baseDir", dir.toString(), "-ifNotExists")
        .start();
  }

  private static void submitForever(JobDatabase database, long periodNanos) throws Exception {
    try (Connection connection = database.connect()) {
      connection.setAutoCommit(true);
      for (long due = System.nanoTime(); ; due += periodNanos) {
        TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        JobRepository.submitIfFewerThan(connection, MAX_BACKLOG);
      }
    }
  }
}
