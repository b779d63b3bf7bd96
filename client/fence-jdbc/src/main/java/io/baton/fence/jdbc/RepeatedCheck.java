package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Fences the writes that work has left uncommitted, if the locked transaction may have ended before
 * them. It uses the table that was locked, even if the work has switched its database or schema.
 */
final class RepeatedCheck {
  private record Namespace(@Nullable String catalog, @Nullable String schema) {
    static Namespace of(Connection connection) throws SQLException {
      return new Namespace(connection.getCatalog(), connection.getSchema());
    }

    void switchTo(Namespace target, Connection connection) throws SQLException {
      if (!Objects.equals(catalog, target.catalog)) {
        connection.setCatalog(target.catalog);
      }
      if (!Objects.equals(schema, target.schema)) {
        connection.setSchema(target.schema);
      }
    }
  }

  private final Connection connection;
  private final Transaction.Action check;
  private final Namespace locked;

  /** Call this before the work begins. */
  RepeatedCheck(Connection connection, Transaction.Action check) throws SQLException {
    this.connection = connection;
    this.check = check;
    this.locked = Namespace.of(connection);
  }

  void run() throws SQLException {
    if (connection.getAutoCommit()) {
      // The work has committed its writes itself, and a failure would make the caller repeat them.
      return;
    }
    Namespace current = Namespace.of(connection);
    current.switchTo(locked, connection);
    check.run(connection);
    locked.switchTo(current, connection);
  }
}
