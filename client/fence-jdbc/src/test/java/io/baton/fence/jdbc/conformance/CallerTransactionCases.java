package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.Savepoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code check} in a transaction that has already run statements. */
interface CallerTransactionCases extends Cases {
  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  default void aSnapshotThatIsOlderThanTheClaimDoesNotAdmitTheFormerEpoch(String isolation)
      throws Exception {
    HikariConfig settings = Fixture.settings(db().owner, 2);
    db().server.setIsolation(db().owner, settings, isolation);
    Member former = db().member(db().pool(settings), "a");
    former.claim(17);
    Connection connection = db().closeLater(former.begin());
    Fixture.query(connection, "SELECT COUNT(*) FROM ledger");

    db().member("b").claim(23);
    db().server.awaitReplication();

    assertThatThrownBy(() -> former.check(connection, 17)).isInstanceOf(FencedException.class);
  }

  @Test
  default void aSnapshotDoesNotHideARowThatWasDeletedAndClaimedAgain() throws Exception {
    HikariConfig settings = Fixture.settings(db().owner, 2);
    db().server.setIsolation(db().owner, settings, "REPEATABLE READ");
    Member former = db().member(db().pool(settings), "a");
    former.claim(17);
    Connection connection = db().closeLater(former.begin());
    Fixture.query(connection, "SELECT COUNT(*) FROM baton_fence");

    Fixture.execute(db().owner, "DELETE FROM baton_fence");
    db().member("b").claim(23);
    db().server.awaitReplication();

    assertThatThrownBy(() -> former.check(connection, 17)).isInstanceOf(FencedException.class);
  }

  @Test
  default void aClaimNeitherCommitsNorSilentlyDropsTheCallersEarlierWrites() throws Exception {
    db().openTransaction(db().member("a"), 17);
    Member successor = db().member(db().pool(1), "b");
    Connection connection = db().closeLater(successor.begin());
    Fixture.append(connection, 23);

    successor.check(connection, 23);

    assertThat(db().rows(23)).isZero();
    connection.commit();
    assertThat(db().rows(23)).isEqualTo(1);
    assertThat(db().fenceRows("epoch")).isEqualTo("23");
  }

  @Test
  default void aClaimThatIsRolledBackWithItsTransactionIsMadeAgain() throws Exception {
    db().member("a").claim(17);
    Member successor = db().member(db().pool(1), "b");
    try (Connection connection = successor.begin()) {
      Fixture.append(connection, 23);
      successor.check(connection, 23);
      connection.rollback();
    }

    successor.checkAndWrite(23);

    assertThatThrownBy(() -> db().member("a").write(17)).isInstanceOf(FencedException.class);
  }

  @Test
  default void aSavepointFromBeforeTheCheckSurvives() throws Exception {
    Member active = db().member("a");
    active.claim(17);
    Connection connection = db().closeLater(active.begin());
    Savepoint savepoint = connection.setSavepoint();
    active.check(connection, 17);
    Fixture.append(connection, 17);

    connection.rollback(savepoint);
    active.check(connection, 17);
    Fixture.append(connection, 17);
    connection.commit();

    assertThat(db().rows(17)).isEqualTo(1);
  }
}
