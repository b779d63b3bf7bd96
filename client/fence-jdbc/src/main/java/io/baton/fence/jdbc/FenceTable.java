package io.baton.fence.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates and verifies the table {@code baton_fence}, and detects the database's dialect.
 * Thread-safe.
 */
final class FenceTable {
  private static final int CREATE_ATTEMPTS = 5;
  private static final long CREATE_PAUSE_MILLIS = 50;
  private static final long STATEMENT_MILLIS = 10_000;

  /** The server's settings cost more to read than a claim does, and each lock makes a claim. */
  private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(10);

  private volatile @Nullable Dialect dialect;
  private volatile @Nullable Long checkedAtNanos;

  /** Detects the dialect on first use. This begins no transaction. */
  Dialect detect(Connection connection) throws SQLException {
    Dialect known = dialect;
    if (known == null) {
      known = Dialect.of(connection);
      dialect = known;
    }
    return known;
  }

  /**
   * Detects the dialect like {@link #detect}, and rejects a server that cannot be fenced.
   *
   * @param ownTransaction whether the connection has no transaction of the caller, and must have
   *     none afterwards. Only then is the server checked again from time to time
   */
  Dialect safeDialect(Connection connection, boolean ownTransaction) throws SQLException {
    Dialect known = detect(connection);
    Long checkedAt = checkedAtNanos;
    if (checkedAt == null || (ownTransaction && System.nanoTime() - checkedAt > RECHECK_NANOS)) {
      known.requireSafeServer(connection, ownTransaction);
      checkedAtNanos = System.nanoTime();
    }
    return known;
  }

  /** Creates whatever is missing of the table and its optional parts. */
  void create(Connection connection) throws SQLException {
    createIfMissing(connection);
    detect(connection).addOptionalParts(connection);
  }

  /**
   * Creates the table, and tolerates concurrent creation. Even {@code CREATE TABLE IF NOT EXISTS}
   * can fail if another session runs it at the same time.
   */
  private void createIfMissing(Connection connection) throws SQLException {
    String statement = load(safeDialect(connection, true).schemaFile());
    for (int attempt = 1; ; attempt++) {
      try {
        run(connection, statement);
        return;
      } catch (SQLException e) {
        if (SqlErrors.isDenied(e) || SqlErrors.isReadOnlyServer(e)) {
          requireExisting(connection, e);
          return;
        }
        if (attempt == CREATE_ATTEMPTS || SqlErrors.isTimeout(e)) {
          throw e;
        }
      }
      FenceDeadline.pause(CREATE_PAUSE_MILLIS);
    }
  }

  private void requireExisting(Connection connection, SQLException denied) throws SQLException {
    try {
      run(connection, "SELECT epoch FROM baton_fence WHERE 1 = 0");
    } catch (SQLException e) {
      denied.addSuppressed(e);
      throw new SQLNonTransientException(
          "the fence may neither create nor read the table baton_fence. Have an administrator run "
              + "io/baton/fence/jdbc/"
              + detect(connection).schemaFile()
              + " from the jar, and "
              + grant(),
          denied.getSQLState(),
          denied.getErrorCode(),
          denied);
    }
  }

  /** Checks the server's configuration, the table and the privileges, without changing a row. */
  void verify(Connection connection) throws SQLException {
    detect(connection).requireSafeServer(connection, true);
    run(connection, "UPDATE baton_fence SET epoch = epoch, holder = holder WHERE 1 = 0");
    run(
        connection,
        "INSERT INTO baton_fence (resource, epoch, holder)"
            + " SELECT resource, epoch, holder FROM baton_fence WHERE 1 = 0");
  }

  private void run(Connection connection, String statement) throws SQLException {
    Dialect known = detect(connection);
    Sql.Function<Sql, Boolean> body =
        sql -> {
          sql.execute(statement);
          return true;
        };
    boolean _ = Transaction.run(connection, c -> known.bounded(c, STATEMENT_MILLIS, body));
  }

  /**
   * Adds advice on how to fix an error from one of the fence's own statements, if a fix is known.
   */
  static SQLException withRemedy(SQLException e) {
    String message;
    if (SqlErrors.isTableMissing(e)) {
      message =
          "the table baton_fence is not in the connection's schema. Call Fence.createTable(), or"
              + " create it with the statement in the jar's io/baton/fence/jdbc directory. If the application switches schemas, each must reach the same table";
    } else if (SqlErrors.isDenied(e)) {
      message = "this database user lacks a privilege that the fence needs. Run " + grant();
    } else {
      return e;
    }
    return new SQLNonTransientException(message, e.getSQLState(), e.getErrorCode(), e);
  }

  private static String grant() {
    return "GRANT SELECT, INSERT, UPDATE, DELETE ON baton_fence TO <user>";
  }

  static String load(String file) {
    try (InputStream in = FenceTable.class.getResourceAsStream(file)) {
      return new String(Objects.requireNonNull(in, file).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
