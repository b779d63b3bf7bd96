package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * The body of a fenced transaction.
 *
 * @param <T> the result type
 * @param <E> a checked exception that the work may throw besides {@link SQLException}
 */
@FunctionalInterface
public interface FencedWork<T, E extends Exception> {
  /**
   * Does the work. Only statements on the given connection are fenced. The work must not commit,
   * roll back or close the connection.
   */
  T run(Connection connection) throws SQLException, E;
}
