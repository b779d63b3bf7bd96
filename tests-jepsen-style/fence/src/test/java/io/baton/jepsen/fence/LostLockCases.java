package io.baton.jepsen.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.fence.Member.Work;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Work goes on after something has ended its transaction or a part of it, and may thereby have
 * released the fence's locks. The rest of the work must still not commit after a successor's claim.
 */
interface LostLockCases extends Cases {
  /** With snapshot isolation, MariaDB reports error 1020, and rolls the transaction back. */
  @Case
  default void anIgnoredWriteConflictDoesNotLiftTheFence() throws Exception {
    boolean conflicts = members().cell.database() == Database.MARIADB_SNAPSHOT_ISOLATION;
    // The conflict needs a snapshot, so it must not depend on the level that a claim leaves.
    Transaction onNewConnection =
        work -> {
          members().replacePools(Settings.USUAL);
          members().holder.inTransaction(work);
        };
    assertFencedAfter(
        onNewConnection,
        connection -> {
          Sql.balance(connection, 2);
          Sql.credit(members().observer, 2);
          if (conflicts) {
            ignore(e -> e.getErrorCode() == 1020, connection, own -> Sql.credit(own, 2));
          } else {
            Sql.credit(connection, 2);
          }
        });
  }

  /** With {@code innodb_rollback_on_timeout}, error 1205 rolls the transaction back. */
  @Case
  default void anIgnoredLockTimeoutDoesNotLiftTheFence() throws Exception {
    Sql.credit(members().rival, 2);
    assertFencedAfter(connection ->
        ignore(members().cell.database()::isLockTimeout, connection, own -> Sql.credit(own, 2)));
  }

  @Case
  default void anIgnoredDeadlockDoesNotLiftTheFence() throws Exception {
    assertFencedAfter(
        connection -> loseDeadlock(connection, own -> Sql.credit(own, Schema.ACCOUNTS)));
  }

  /** The rows are large, so that the server sends the first ones before it waits for the last. */
  @Case
  default void anIgnoredDeadlockInAResultSetDoesNotLiftTheFence() throws Exception {
    String query = "SELECT id, REPEAT('x', 40000) FROM account ORDER BY id FOR UPDATE";
    AtomicInteger rowsRead = new AtomicInteger();
    Work stream =
        connection -> {
          try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(members().cell.driver().streamingFetchSize());
            try (ResultSet rows = statement.executeQuery(query)) {
              while (rows.next()) {
                rowsRead.incrementAndGet();
              }
            }
          }
        };

    assertFencedAfter(connection -> loseDeadlock(connection, stream));

    assertThat(rowsRead).as("rows that arrived before the error").hasPositiveValue();
  }

  @Case
  default void aCommitStatementDoesNotLiftTheFence() throws Exception {
    assertFencedAfterWriteAnd(connection -> Sql.execute(connection, "COMMIT"));
  }

  @Case
  default void aRollbackStatementDoesNotLiftTheFence() throws Exception {
    assertFencedAfterWriteAnd(connection -> Sql.execute(connection, "ROLLBACK"));
  }

  @Case
  default void aCallOfCommitDoesNotLiftTheFence() throws Exception {
    assertFencedAfterWriteAnd(Connection::commit);
  }

  @Case
  default void aCallOfRollbackDoesNotLiftTheFence() throws Exception {
    assertFencedAfterWriteAnd(Connection::rollback);
  }

  /** MariaDB and MySQL commit before and after DDL. */
  @Case
  default void ddlDoesNotLiftTheFence() throws Exception {
    assertFencedAfterWriteAnd(connection -> Sql.execute(connection, "CREATE TABLE temp (id INT)"));
  }

  @Case
  default void aRollbackToASavepointDoesNotLiftTheFence() throws Exception {
    assertFencedAfter(connection -> {
      Savepoint savepoint = connection.setSavepoint();
      Sql.write(connection, "undone");
      connection.rollback(savepoint);
      Sql.execute(connection, "SAVEPOINT item");
      Sql.write(connection, "undone");
      Sql.execute(connection, "ROLLBACK TO SAVEPOINT item");
    });
  }

  private void assertFencedAfterWriteAnd(Work end) throws Exception {
    assertFencedAfter(connection -> {
      Sql.write(connection, "in time");
      end.run(connection);
    });
  }

  /**
   * Runs statements that need the last account, which the rival has while it waits for the first.
   */
  private void loseDeadlock(Connection connection, Work statements) throws Exception {
    Deployment members = members();
    Database database = members.cell.database();
    Sql.credit(connection, 1);
    // InnoDB sacrifices the smaller transaction, and PostgreSQL the one that closes the cycle.
    Sql.execute(members.rival, "INSERT INTO ledger VALUES ('rival')" + ", ('rival')".repeat(200));
    Sql.credit(members.rival, Schema.ACCOUNTS);
    long pid = database.isPostgres() ? Sql.number(members.rival, "SELECT pg_backend_pid()") : 0;
    Future<?> waiting = members.start(() -> Sql.credit(members.rival, 1));
    if (database.isPostgres()) {
      String blockers = "SELECT cardinality(pg_blocking_pids(" + pid + "))";
      await().atMost(Duration.ofMinutes(1)).until(() -> Sql.number(members.observer, blockers) > 0);
    }
    ignore(database::isDeadlock, connection, statements);
    if (!database.isPostgres()) {
      // The whole transaction is rolled back. On PostgreSQL, the rival waits for the successor.
      Deployment.finish(waiting);
      members.rival.rollback();
    }
  }

  /** Runs an item of work that fails. To go on after that, PostgreSQL requires a savepoint. */
  private void ignore(Predicate<SQLException> expected, Connection connection, Work item)
      throws SQLException {
    Savepoint savepoint = members().cell.database().isPostgres() ? connection.setSavepoint() : null;
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(() -> item.run(connection))
        .matches(expected, "the error that the case provokes");
    if (savepoint != null) {
      connection.rollback(savepoint);
    }
  }
}
