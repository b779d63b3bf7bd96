package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.servers.Account;
import io.baton.fence.jdbc.servers.Server;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/** One test's schema, pools, threads and log. The table {@code ledger} records who wrote. */
final class Fixture implements AutoCloseable {
  static final String RESOURCE = "jobs";
  static final Duration GRACE_PERIOD = Duration.ofMillis(30);
  static final Duration SHORT_TIMEOUT = Duration.ofMillis(400);
  private static final long RESULT_SECONDS = 20;

  final Server server;
  final Account owner;
  final List<String> log = new CopyOnWriteArrayList<>();
  private final List<AutoCloseable> resources = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Logger logger = Logger.getLogger(Fence.class.getName());
  private final Handler recorder =
      new Handler() {
        @Override
        public void publish(LogRecord line) {
          log.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  Fixture(Server server) throws SQLException {
    this.server = server;
    this.owner = newSchema();
    logger.setUseParentHandlers(Boolean.getBoolean("fence.log"));
    logger.addHandler(recorder);
  }

  /** Creates a schema with the fence's table in the oldest form that was stored, and a ledger. */
  Account newSchema() throws SQLException {
    Account account = server.newSchema();
    execute(
        account,
        "CREATE TABLE baton_fence (resource VARCHAR(255) PRIMARY KEY, epoch BIGINT NOT NULL,"
            + " holder VARCHAR(255) NOT NULL)");
    execute(account, "CREATE TABLE ledger (" + server.ledgerColumns() + ")");
    return account;
  }

  static HikariConfig settings(Account account, int size) {
    HikariConfig settings = new HikariConfig();
    settings.setJdbcUrl(account.url());
    settings.setUsername(account.user());
    settings.setPassword("");
    settings.setMaximumPoolSize(size);
    settings.setMinimumIdle(0);
    return settings;
  }

  DataSource pool(HikariConfig settings) {
    settings.setJdbcUrl(server.route(settings.getJdbcUrl()));
    return closeLater(new HikariDataSource(settings));
  }

  DataSource pool(int size) {
    return pool(settings(owner, size));
  }

  /**
   * Makes a pool open that many connections, one at a time. If many threads make HikariCP grow at
   * once, it can drop a request, and that thread then waits for another to return its connection.
   * So threads that wait for each other while they hold a connection need a filled pool.
   */
  static void fill(DataSource pool, int count) throws SQLException {
    if (count > 0) {
      Connection held = pool.getConnection();
      try (held) {
        fill(pool, count - 1);
      }
    }
  }

  /** A member with a pool of its own. */
  Member member(String holder) {
    return member(pool(4), holder);
  }

  Member member(DataSource pool, String holder) {
    return Member.current(pool, RESOURCE, holder, GRACE_PERIOD, Fence.TIMEOUT);
  }

  /** A member that gives up soon. */
  Member hastyMember(DataSource pool, String holder) {
    return Member.current(pool, RESOURCE, holder, GRACE_PERIOD, SHORT_TIMEOUT);
  }

  /** Begins a fenced transaction, writes a row, and leaves it open as a frozen process would. */
  Connection openTransaction(Member member, long epoch) throws SQLException {
    member.claim(epoch);
    Connection connection = closeLater(member.begin());
    member.check(connection, epoch);
    append(connection, epoch);
    return connection;
  }

  <T extends AutoCloseable> T closeLater(T resource) {
    resources.add(0, resource);
    return resource;
  }

  interface Task {
    void run() throws Exception;
  }

  Future<?> start(Task task) {
    return threads.submit(() -> {
      task.run();
      return true;
    });
  }

  /** Runs the task on that many threads at once, and fails if any of them does. */
  void inParallel(int count, Task task) throws Exception {
    List<Future<?>> results =
        IntStream.range(0, count).<Future<?>>mapToObj(i -> start(task)).toList();
    try {
      for (Future<?> result : results) {
        finish(result);
      }
    } catch (TimeoutException e) {
      // A task may only be waiting for one that has failed.
      for (Future<?> result : results.stream().filter(Future::isDone).toList()) {
        finish(result);
      }
      Thread.getAllStackTraces()
          .forEach((thread, stack) -> System.err.println(thread + " " + List.of(stack)));
      throw e;
    }
  }

  /** Waits for a task, and throws what it threw. */
  static void finish(Future<?> task) throws Exception {
    try {
      task.get(RESULT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  /** Repeats a transaction after a serialization failure, as users of such isolation levels do. */
  static void retrying(Task transaction) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        transaction.run();
        return;
      } catch (SQLException e) {
        if (!"40001".equals(e.getSQLState()) || attempt == 20) {
          throw e;
        }
      }
    }
  }

  static boolean append(Connection connection, long epoch) throws SQLException {
    execute(connection, "INSERT INTO ledger VALUES (" + epoch + ")");
    return true;
  }

  /** The number of committed rows that the epoch wrote. */
  int rows(long epoch) throws SQLException {
    return Integer.parseInt(query("SELECT COUNT(*) FROM ledger WHERE epoch = " + epoch));
  }

  String query(String text) throws SQLException {
    try (Connection connection = owner.connect()) {
      return query(connection, text);
    }
  }

  static String query(Connection connection, String text) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(text)) {
      assertThat(row.next()).as(text).isTrue();
      return row.getString(1);
    }
  }

  /** Selects a column, or an aggregate, of the rows that stand for resources. */
  String fenceRows(String column) throws SQLException {
    return query("SELECT " + column + " FROM baton_fence WHERE resource NOT LIKE 'baton-galera:%'");
  }

  static void execute(Account account, String text) throws SQLException {
    try (Connection connection = account.connect()) {
      execute(connection, text);
    }
  }

  static void execute(Connection connection, String text) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(text);
    }
  }

  /** Closes a connection whose session may have been terminated. */
  static void discard(AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception terminated) {
      // There is nothing left to roll back.
    }
  }

  @Override
  public void close() {
    logger.removeHandler(recorder);
    threads.shutdownNow();
    resources.forEach(Fixture::discard);
  }
}
