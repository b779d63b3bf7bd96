package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariConfig;
import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Work that goes on after a failed statement or an implicit commit, where that is possible. */
interface IgnoredErrorCases extends Cases {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  default void workThatIgnoresADeadlockCommitsNothingAfterTheSuccessorsClaim(boolean switchesSchema)
      throws Exception {
    Fixture.execute(db().owner, "CREATE TABLE accounts (id INT PRIMARY KEY, total INT)");
    Fixture.execute(db().owner, "INSERT INTO accounts VALUES (1, 0), (2, 0)");
    Member former = db().member("a");
    Member successor = db().member("b");
    // The databases sacrifice the younger or the smaller transaction.
    Connection other = db().closeLater(db().member("c").begin());
    for (int i = 0; i < 50; i++) {
      Fixture.append(other, 0);
    }
    addTo(other, 2);

    assertThatThrownBy(() ->
            former.inTransaction(
                17,
                connection -> {
                  addTo(connection, 1);
                  Future<?> waiting = db().start(() -> addTo(other, 1));
                  assertThatExceptionOfType(SQLException.class)
                      .isThrownBy(() -> addTo(connection, 2))
                      .extracting(SQLException::getSQLState)
                      .isEqualTo("40001");
                  Fixture.finish(waiting);
                  other.rollback();
                  successor.claim(23);
                  Fixture.append(connection, 17);
                  if (switchesSchema) {
                    switchSchema(connection);
                  }
                  return true;
                }))
        .isInstanceOf(FencedException.class);

    assertThat(db().rows(17)).isZero();
  }

  @Test
  default void workWhoseLastStatementHasFailedIsCommitted() throws Exception {
    Fixture.execute(db().owner, "CREATE TABLE seen (id INT PRIMARY KEY)");
    Fixture.execute(db().owner, "INSERT INTO seen VALUES (1)");
    HikariConfig settings = Fixture.settings(db().owner, 1);
    settings.setAutoCommit(false);

    db().member(db().pool(settings), "a")
        .inTransaction(
            17,
            connection -> {
              Fixture.append(connection, 17);
              try (PreparedStatement insert =
                  connection.prepareStatement("INSERT INTO seen VALUES (?)")) {
                insert.setInt(1, 1);
                assertThatThrownBy(insert::executeUpdate).isInstanceOf(SQLException.class);
              }
              return true;
            });

    assertThat(db().rows(17)).isEqualTo(1);
  }

  @Test
  default void workThatRunsDdlIsCommitted() throws Exception {
    db().member("a")
        .inTransaction(
            17,
            connection -> {
              Fixture.execute(connection, "CREATE TABLE seen (id INT PRIMARY KEY)");
              return Fixture.append(connection, 17);
            });

    assertThat(db().rows(17)).isEqualTo(1);
  }

  @Test
  default void workThatRunsDdlAndSwitchesItsSchemaIsCommitted() throws Exception {
    db().member("a")
        .inTransaction(
            17,
            connection -> {
              Fixture.execute(connection, "CREATE TABLE seen (id INT PRIMARY KEY)");
              Fixture.append(connection, 17);
              switchSchema(connection);
              return true;
            });

    assertThat(db().rows(17)).isEqualTo(1);
  }

  @Test
  default void workThatTurnsAutoCommitOnIsNotRefusedAfterItsWritesHaveCommitted() throws Exception {
    Throwable failure =
        catchThrowable(() ->
            db().member("a")
                .inTransaction(
                    17,
                    connection -> {
                      connection.setAutoCommit(true);
                      return Fixture.append(connection, 17);
                    }));

    // MySQL Connector/J itself rejects a commit in auto-commit mode.
    if (failure != null) {
      assertThat(failure).isInstanceOf(SQLException.class).hasMessageContaining("autocommit=true");
    }
    assertThat(db().rows(17)).isEqualTo(1);
  }

  /** Switches to a schema without a fence table. Each driver ignores one of the two calls. */
  private static void switchSchema(Connection connection) throws SQLException {
    connection.setCatalog("information_schema");
    connection.setSchema("INFORMATION_SCHEMA");
  }

  private static void addTo(Connection connection, int account) throws SQLException {
    Fixture.execute(connection, "UPDATE accounts SET total = total + 1 WHERE id = " + account);
  }
}
