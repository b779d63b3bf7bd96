package io.baton.jepsen.clients;

import io.baton.fence.jdbc.Fence;
import io.baton.jepsen.server.Postgres;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * An ordinary database user, and a schema with the table {@code ledger}.
 *
 * @param address where the programs connect, which is the server or its pooler
 */
record FenceSchema(Postgres server, String address, String user) {
  /** It has characters that are special to SQL, to drivers, or to the clients' templates. */
  static final String RESOURCE = "web/locks/it's 100% \\ :keys $& ü";

  static final List<String> USERS = IntStream.range(0, 500).mapToObj(i -> "u" + i).toList();
  private static final AtomicInteger NEXT_USER = new AtomicInteger();

  static FenceSchema create(Postgres server, String address) throws SQLException {
    FenceSchema schema = new FenceSchema(server, address, USERS.get(NEXT_USER.getAndIncrement()));
    schema.administer(
        "CREATE USER :user; CREATE SCHEMA AUTHORIZATION :user CREATE TABLE ledger (epoch bigint)");
    return schema;
  }

  /** Creates another user, who has only the documented privileges on the existing tables. */
  FenceSchema guest() throws SQLException {
    FenceSchema guest = new FenceSchema(server, address, USERS.get(NEXT_USER.getAndIncrement()));
    guest.administer(
        """
        CREATE USER :user; ALTER USER :user SET search_path = OWNER;
        GRANT USAGE ON SCHEMA OWNER TO :user;
        GRANT SELECT, INSERT, UPDATE ON ALL TABLES IN SCHEMA OWNER TO :user
        """
            .replace("OWNER", user));
    return guest;
  }

  static String memberOf(long epoch) {
    return "m" + epoch;
  }

  static String insert(long epoch) {
    return "INSERT INTO ledger VALUES (" + epoch + ")";
  }

  String url() {
    String name = address.equals(server.address()) ? "direct" : "pooled";
    return "postgresql://%s@%s/postgres?sslmode=disable&application_name=%s"
        .formatted(user, address, name);
  }

  void administer(String statements) throws SQLException {
    try (Connection connection = server.connect()) {
      execute(connection, statements.replace(":user", user));
    }
  }

  DataSource dataSource() {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl("jdbc:postgresql://" + server.address() + "/postgres?user=" + user);
    return source;
  }

  /** Returns the Java fence of the member that holds the epoch. */
  Fence javaFence(long epoch) {
    return new Fence(dataSource(), RESOURCE, memberOf(epoch));
  }

  /** Returns a connection without auto-commit. */
  Connection begin() throws SQLException {
    Connection connection = dataSource().getConnection();
    connection.setAutoCommit(false);
    return connection;
  }

  /** Returns the epochs that have committed. */
  List<Long> ledger() throws SQLException {
    return column("SELECT epoch FROM ledger ORDER BY 1").stream().map(Long::valueOf).toList();
  }

  List<String> column(String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection = dataSource().getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  static void execute(Connection connection, String statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(statements);
    }
  }
}
