package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The database and the schema in which a connection looks for the fence's table. */
record Namespace(@Nullable String catalog, @Nullable String schema) {
  /** Stands for every namespace of a database whose dialect does not follow switches. */
  static final Namespace ANY = new Namespace(null, null);

  /** Moves a connection from this namespace to another one. */
  void switchTo(Namespace target, Connection connection) throws SQLException {
    if (!Objects.equals(catalog, target.catalog)) {
      connection.setCatalog(target.catalog);
    }
    if (!Objects.equals(schema, target.schema)) {
      connection.setSchema(target.schema);
    }
  }
}
