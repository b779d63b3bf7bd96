package io.baton.jepsen.fence;

import java.time.Duration;

/** A JDBC driver. */
enum Driver {
  PGJDBC("postgresql", "org.postgresql.Driver"),
  /** MariaDB Connector/J. */
  MARIADB_J("mariadb", "org.mariadb.jdbc.Driver"),
  /** MySQL Connector/J. */
  MYSQL_J("mysql", "com.mysql.cj.jdbc.Driver");

  private final String scheme;
  private final String className;

  Driver(String scheme, String className) {
    this.scheme = scheme;
    this.className = className;
  }

  String className() {
    return className;
  }

  /** Returns the URL for a user who has a schema of the same name. Zero means no timeout. */
  String url(String address, String user, Duration networkTimeout) {
    boolean postgres = this == PGJDBC;
    // With TLS, MySQL Connector/J waits for a second network timeout while it closes the socket.
    return "jdbc:%s://%s/%s?user=%s&socketTimeout=%d%s"
        .formatted(
            scheme,
            address,
            postgres ? "postgres" : user,
            user,
            postgres ? networkTimeout.toSeconds() : networkTimeout.toMillis(),
            this == MYSQL_J ? "&sslMode=DISABLED" : "");
  }

  /** Returns the fetch size with which the driver reads rows only when they are needed. */
  int streamingFetchSize() {
    return this == MYSQL_J ? Integer.MIN_VALUE : 1;
  }
}
