package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cases about PostgreSQL's own mechanisms. */
interface PostgresCases extends Cases {
  String MULTIXACTS = "SELECT mxid_age(relminmxid) FROM pg_class WHERE oid = 'ledger'::regclass";

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  default void concurrentTransactionsCreateNoMultixacts(String isolation) throws Exception {
    HikariConfig settings = Fixture.settings(db().owner, 32);
    db().server.setIsolation(db().owner, settings, isolation);
    Member active = db().member(db().pool(settings), "a");
    active.claim(17);
    String before = db().query(MULTIXACTS);
    CyclicBarrier all = new CyclicBarrier(32);

    db().inParallel(
            32, () -> active.inTransaction(17, c -> Fixture.append(c, 17) && all.await() >= 0));

    assertThat(db().query(MULTIXACTS)).isEqualTo(before);
    assertThat(db().rows(17)).isEqualTo(32);
  }

  @Test
  default void theCallersLocalSettingsSurviveAClaim() throws Exception {
    db().openTransaction(db().member("a"), 17);
    Member successor = db().member(db().pool(1), "b");
    Connection connection = db().closeLater(successor.begin());
    Fixture.execute(connection, "SET LOCAL lock_timeout = '7s'");

    successor.check(connection, 23);

    assertThat(Fixture.query(connection, "SHOW lock_timeout")).isEqualTo("7s");
  }

  @Test
  default void aLowerEpochCannotClaimALostRowWhileTheActiveIsInATransaction() throws Exception {
    long epoch = 1_885_000_000_000_007L | 1L << 31;
    Connection open = db().openTransaction(db().member("b"), epoch);
    Fixture.execute(db().owner, "DELETE FROM baton_fence");

    assertThatExceptionOfType(FencedException.class)
        .isThrownBy(() -> db().member("a").claim(epoch - 1))
        .satisfies(refused -> assertThat(refused.newest()).isEqualTo(epoch));

    open.commit();
    assertThat(db().rows(epoch)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UPDATE baton_fence SET holder = holder", "LOCK TABLE baton_fence"})
  default void anAdministratorsLockIsWaitedForButNotBroken(String statement) throws Exception {
    db().member("a").claim(17);
    Connection administrator = db().closeLater(db().owner.connect());
    administrator.setAutoCommit(false);
    Fixture.execute(administrator, statement);

    assertThatThrownBy(() -> db().hastyMember(db().pool(2), "b").claim(23))
        .isInstanceOf(SQLTimeoutException.class);

    assertThat(Fixture.query(administrator, "SELECT epoch FROM baton_fence")).isEqualTo("17");
  }

  /** The statements that docs/guides/fencing.md gives for other languages. */
  @Test
  default void plainSqlClientsAndTheLibraryExcludeEachOther() throws Exception {
    Connection open = db().openTransaction(db().member("a"), 17);
    Connection plain = db().closeLater(db().owner.connect());
    plain.setAutoCommit(false);
    String claim =
        "SELECT pg_advisory_xact_lock(hashtextextended('baton_fence:' || 'jobs', 0));"
            + " INSERT INTO baton_fence VALUES ('jobs', 23, 'b') ON CONFLICT (resource)"
            + " DO UPDATE SET epoch = excluded.epoch, holder = excluded.holder"
            + " WHERE baton_fence.epoch < excluded.epoch";

    Future<?> claimed = db().start(() -> Fixture.execute(plain, claim));
    await().until(() -> claimed.isDone() || db().server.hasWaitingSession());
    assertThat(claimed).isNotDone();
    open.commit();
    Fixture.finish(claimed);
    plain.commit();
    Fixture.query(
        plain,
        "SELECT 1 FROM baton_fence WHERE resource = 'jobs' AND epoch = 23 AND holder = 'b' FOR"
            + " SHARE");
    db().member("c").claim(29);

    assertThatThrownBy(plain::commit).isInstanceOf(SQLException.class);
  }
}
