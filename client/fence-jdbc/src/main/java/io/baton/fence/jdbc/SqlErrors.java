package io.baton.fence.jdbc;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTimeoutException;
import java.util.Set;
import java.util.function.Predicate;

/** Classifies the errors of the supported databases by SQLSTATE and vendor code. */
final class SqlErrors {
  static final String SERIALIZATION_FAILURE = "40001";

  private static final int MAX_CAUSES = 20;

  /** PostgreSQL: lock_not_available, query_canceled. H2: lock timeout. */
  private static final Set<String> TIMEOUT_STATES = Set.of("55P03", "57014", "HYT00");

  /** MySQL and MariaDB: lock wait timeout, max_statement_time exceeded, NOWAIT. */
  private static final Set<Integer> TIMEOUT_CODES = Set.of(1205, 1969, 3572);

  /** PostgreSQL: admin_shutdown. H2: object closed, connection broken, session closed (two). */
  private static final Set<String> LOST_STATES =
      Set.of("57P01", "90007", "90067", "90098", "90121");

  private static final int MYSQL_CONNECTION_KILLED = 1927;
  private static final int MYSQL_READ_ONLY = 1290;

  /** PostgreSQL: insufficient_privilege. H2: admin rights required, not enough rights. */
  private static final Set<String> DENIED_STATES = Set.of("42501", "90040", "90096");

  /** MySQL and MariaDB: not owner of thread, table access denied, column access denied. */
  private static final Set<Integer> DENIED_CODES = Set.of(1095, 1142, 1143);

  /** PostgreSQL, MySQL, and H2's three variants of "table not found". */
  private static final Set<String> NO_TABLE_STATES = Set.of("42P01", "42S02", "42S03", "42S04");

  private SqlErrors() {}

  static boolean isTimeout(SQLException e) {
    return e instanceof SQLTimeoutException
        || TIMEOUT_STATES.contains(state(e))
        || TIMEOUT_CODES.contains(e.getErrorCode());
  }

  /**
   * Returns whether the error indicates a lost connection. The error may have no SQLSTATE, because
   * pools set none if a connection that they have evicted is used.
   */
  static boolean isConnectionLost(SQLException e) {
    return e instanceof SQLNonTransientConnectionException
        || state(e).isEmpty()
        || state(e).startsWith("08")
        || LOST_STATES.contains(state(e))
        || e.getErrorCode() == MYSQL_CONNECTION_KILLED;
  }

  static boolean isSerializationFailure(SQLException e) {
    return state(e).equals(SERIALIZATION_FAILURE);
  }

  /** Only PostgreSQL distinguishes a deadlock from a serialization failure. */
  static boolean isDeadlock(SQLException e) {
    return isSerializationFailure(e) || state(e).equals("40P01");
  }

  static boolean isDuplicateKey(SQLException e) {
    return state(e).startsWith("23");
  }

  static boolean isReadOnlyTransaction(SQLException e) {
    return state(e).equals("25006");
  }

  /** MariaDB and MySQL have an error of their own for a server with {@code read_only}. */
  static boolean isReadOnlyServer(SQLException e) {
    return isReadOnlyTransaction(e) || e.getErrorCode() == MYSQL_READ_ONLY;
  }

  static boolean isDenied(SQLException e) {
    return DENIED_STATES.contains(state(e)) || DENIED_CODES.contains(e.getErrorCode());
  }

  static boolean isTableMissing(SQLException e) {
    return NO_TABLE_STATES.contains(state(e));
  }

  /** Returns whether the failure, or one of its causes, is a database error of the given kind. */
  static boolean isCausedBy(Throwable failure, Predicate<SQLException> kind) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      if (cause instanceof SQLException error && kind.test(error)) {
        return true;
      }
      cause = cause.getCause();
    }
    return false;
  }

  /** Adds the remedy if the work of {@link Fence#inTransaction} needed an unused transaction. */
  static SQLException explainActiveTransaction(SQLException e) {
    return !state(e).equals("25001")
        ? e
        : new SQLException(
            e.getMessage()
                + ". Baton's fence has already run a query in this transaction. Set the isolation"
                + " level on the DataSource, or on your own connection before you call Fence.check",
            e.getSQLState(),
            e.getErrorCode(),
            e);
  }

  private static String state(SQLException e) {
    return e.getSQLState() == null ? "" : e.getSQLState();
  }
}
