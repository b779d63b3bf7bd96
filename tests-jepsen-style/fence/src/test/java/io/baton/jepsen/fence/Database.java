package io.baton.jepsen.fence;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Mariadb;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.SqlServer;
import io.baton.testing.Checkout;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** A database server with its settings. */
enum Database {
  POSTGRESQL,
  /** The default before MariaDB 11.6.2. */
  MARIADB("--innodb-snapshot-isolation=OFF"),
  /** The default from MariaDB 11.6.2 on. */
  MARIADB_SNAPSHOT_ISOLATION("--innodb-snapshot-isolation=ON"),
  MARIADB_ROLLBACK_ON_TIMEOUT("--innodb-snapshot-isolation=OFF", "--innodb-rollback-on-timeout=ON"),
  MYSQL_8_4,
  MYSQL_8_4_ROLLBACK_ON_TIMEOUT("--innodb-rollback-on-timeout=ON"),
  MYSQL_9;

  @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
  private final List<String> options;

  Database(String... options) {
    this.options = List.of(options);
  }

  /** Starts a server that does not sync its commits, because no case crashes it. */
  SqlServer start(Machine machine) throws InterruptedException {
    if (isPostgres()) {
      return Postgres.start(
          machine, "max_connections = 300", "deadlock_timeout = 100ms", "fsync = off");
    }
    String[] all =
        Stream.concat(
                options.stream(),
                Stream.of(
                    "--max-connections=500",
                    "--innodb-flush-log-at-trx-commit=2",
                    "--sync-binlog=0"))
            .toArray(String[]::new);
    if (isMariadb()) {
      return Mariadb.start(machine, all);
    }
    Path home = Checkout.cache().resolve(this == MYSQL_9 ? "mysql-9" : "mysql-8.4");
    return Mariadb.startMysql(machine, home.resolve("bin/mysqld"), all);
  }

  boolean isPostgres() {
    return this == POSTGRESQL;
  }

  private boolean isMariadb() {
    return name().startsWith("MARIADB");
  }

  /** Returns the drivers that serve this database. */
  List<Driver> drivers() {
    return isPostgres() ? List.of(Driver.PGJDBC) : List.of(Driver.MARIADB_J, Driver.MYSQL_J);
  }

  /** Returns the statement that limits a session's waits for row locks. */
  String setLockTimeout(long seconds) {
    // PostgreSQL undoes a setting if its transaction rolls back.
    return (isPostgres() ? "SET lock_timeout = '%ds'; COMMIT" : "SET innodb_lock_wait_timeout = %d")
        .formatted(seconds);
  }

  /** Returns the statement that limits the duration of a session's queries. */
  String setStatementTimeout(long seconds) {
    if (isPostgres()) {
      return "SET statement_timeout = '%ds'; COMMIT".formatted(seconds);
    }
    return (isMariadb() ? "SET max_statement_time = %d" : "SET max_execution_time = %d000")
        .formatted(seconds);
  }

  boolean isLockTimeout(SQLException e) {
    return isPostgres() ? "55P03".equals(e.getSQLState()) : e.getErrorCode() == 1205;
  }

  boolean isStatementTimeout(SQLException e) {
    return isPostgres()
        ? "57014".equals(e.getSQLState())
        : e.getErrorCode() == (isMariadb() ? 1969 : 3024);
  }

  boolean isDeadlock(SQLException e) {
    return isPostgres() ? "40P01".equals(e.getSQLState()) : e.getErrorCode() == 1213;
  }
}
