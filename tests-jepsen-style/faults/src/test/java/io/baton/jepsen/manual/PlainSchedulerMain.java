package io.baton.jepsen.manual;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Executors;

/**
 * The reader's program in the guide to schedulers. It knows nothing of Baton, and is as careless as
 * the guide allows: it reads a job without a lock, marks it as done unconditionally, sets no
 * timeout, and exits after any database error in a job.
 *
 * <p>A request for {@code /jobs/ID} submits a job. Each response is the name of the working
 * directory, which is that of the machine. While the file {@code pause} exists there, a job waits
 * before its commit, and creates the file {@code paused}.
 */
public final class PlainSchedulerMain {
  static final String[] SCHEMA = {
    "CREATE TABLE jobs (id INT PRIMARY KEY, done BOOL NOT NULL)",
    "CREATE TABLE results (id SERIAL PRIMARY KEY, job INT NOT NULL, machine TEXT NOT NULL)",
    "CREATE USER scheduler",
    "GRANT SELECT, INSERT, UPDATE ON test.* TO scheduler"
  };

  private static final String MACHINE = Path.of("").toAbsolutePath().getFileName().toString();
  private static final long POLL_MILLIS = 50;

  private PlainSchedulerMain() {}

  /** Takes the arguments {@code --port PORT --database HOST:PORT}. */
  public static void main(String[] arguments) throws Exception {
    String url = "jdbc:mariadb://" + arguments[3] + "/test?user=scheduler&sslMode=disable";
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      HttpServer server =
          HttpServer.create(new InetSocketAddress(Integer.parseInt(arguments[1])), 0);
      server.setExecutor(Executors.newCachedThreadPool());
      server.createContext("/health", PlainSchedulerMain::respond);
      server.createContext("/jobs/", request -> submit(url, request));
      server.start();
      connection.setAutoCommit(false);
      while (true) {
        runNextJob(statement);
        connection.commit();
        Thread.sleep(POLL_MILLIS);
      }
    } catch (SQLException e) {
      System.out.println("database error: " + e);
      System.exit(1);
    }
  }

  private static void runNextJob(Statement statement)
      throws SQLException, IOException, InterruptedException {
    int job;
    try (ResultSet due =
        statement.executeQuery("SELECT id FROM jobs WHERE NOT done ORDER BY id LIMIT 1")) {
      if (!due.next()) {
        return;
      }
      job = due.getInt(1);
    }
    statement.execute("INSERT INTO results (job, machine) VALUES (" + job + ", '" + MACHINE + "')");
    statement.execute("UPDATE jobs SET done = TRUE WHERE id = " + job);
    if (Files.exists(Path.of("pause"))) {
      Files.writeString(Path.of("paused"), "");
      while (Files.exists(Path.of("pause"))) {
        Thread.sleep(POLL_MILLIS);
      }
      Files.delete(Path.of("paused"));
    }
  }

  private static void submit(String url, HttpExchange request) throws IOException {
    int job = Integer.parseInt(request.getRequestURI().getPath().substring("/jobs/".length()));
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("INSERT IGNORE INTO jobs VALUES (" + job + ", FALSE)");
    } catch (SQLException e) {
      throw new IOException(e);
    }
    respond(request);
  }

  private static void respond(HttpExchange request) throws IOException {
    try (request) {
      request.sendResponseHeaders(200, 0);
      request.getResponseBody().write(MACHINE.getBytes(StandardCharsets.UTF_8));
    }
  }
}
