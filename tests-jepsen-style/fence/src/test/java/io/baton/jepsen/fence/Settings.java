package io.baton.jepsen.fence;

import java.sql.Connection;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What an application has configured for the connections of its pool.
 *
 * @param otherIsolation whether the pool sets READ COMMITTED on MariaDB and MySQL, and REPEATABLE
 *     READ on PostgreSQL, which is the opposite of the servers' defaults
 */
record Settings(boolean autoCommit, boolean otherIsolation, Timeout timeout) {
  /** The settings of most cases. */
  static final Settings USUAL = new Settings(true, false, Timeout.LOCK);

  /** The one timeout that is set. Each is longer than a step of the fence's own waits. */
  enum Timeout {
    LOCK(2),
    STATEMENT(4),
    NETWORK(6),
    /** A wait of this length outlasts every limit that the fence has. */
    NONE(12);

    final Duration duration;

    Timeout(int seconds) {
      this.duration = Duration.ofSeconds(seconds);
    }
  }

  boolean readsCommitted(Database database) {
    return database.isPostgres() != otherIsolation;
  }

  /** Returns the JDBC isolation level that the pool sets, if it sets one. */
  OptionalInt isolation(Database database) {
    if (!otherIsolation) {
      return OptionalInt.empty();
    }
    return OptionalInt.of(
        readsCommitted(database)
            ? Connection.TRANSACTION_READ_COMMITTED
            : Connection.TRANSACTION_REPEATABLE_READ);
  }

  /** Returns the statement that the pool runs on each new connection, if there is one. */
  Optional<String> initialSql(Database database) {
    return switch (timeout) {
      case LOCK -> Optional.of(database.setLockTimeout(timeout.duration.toSeconds()));
      case STATEMENT -> Optional.of(database.setStatementTimeout(timeout.duration.toSeconds()));
      case NETWORK, NONE -> Optional.empty();
    };
  }

  Duration networkTimeout() {
    return timeout == Timeout.NETWORK ? timeout.duration : Duration.ZERO;
  }
}
