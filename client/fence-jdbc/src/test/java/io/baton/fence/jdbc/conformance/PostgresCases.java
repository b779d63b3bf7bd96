package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.FencedWork;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import java.sql.Connection;
import java.sql.SQLTimeoutException;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cases about PostgreSQL's own mechanisms. */
interface PostgresCases extends ManualSqlCases {
  String MULTIXACTS = "SELECT mxid_age(relminmxid) FROM pg_class WHERE oid = 'ledger'::regclass";

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  default void concurrentTransactionsCreateNoMultixacts(String isolation) throws Exception {
    HikariConfig settings = Fixture.settings(db().owner, 32);
    db().server.setIsolation(db().owner, settings, isolation);
    Member active = db().member(db().pool(settings), "a");
    active.claim(17);
    String before = db().query(MULTIXACTS);
    Fixture.fill(active.database(), 32);
    CyclicBarrier all = new CyclicBarrier(32);

    db().inParallel(
            32, () -> active.inTransaction(17, c -> Fixture.append(c, 17) && all.await() >= 0));

    assertThat(db().query(MULTIXACTS)).isEqualTo(before);
    assertThat(db().rows(17)).isEqualTo(32);
  }

  @Test
  default void workThatEndsItsTransactionBehindTheFenceCommitsNothingAfterTheClaim()
      throws Exception {
    FencedWork<Boolean, Exception> work =
        connection -> {
          connection.getMetaData().getConnection().rollback();
          db().member("b").claim(23);
          return Fixture.append(connection, 17);
        };

    assertThatThrownBy(() -> db().member("a").inTransaction(17, work))
        .isInstanceOf(FencedException.class);
    assertThat(db().rows(17)).isZero();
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

  @Test
  @Requires(Need.RELEASES)
  default void theOldestManualsClaimAlsoFencesTheReleasedLibrary() throws Exception {
    Member released = Member.released(db().pool(2), Fixture.RESOURCE, "a", Fixture.GRACE_PERIOD);

    assertClaimWaitsFor(released, ManualSql.RELEASE_0_2_0, db().closeLater(db().owner.connect()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE baton_fence DISABLE TRIGGER USER",
        "DROP FUNCTION IF EXISTS baton_fence_claim CASCADE"
      })
  default void aRunningMemberNoticesTheLossOfTheTrigger(String loss) throws Exception {
    Member member = db().member("a");
    member.write(5);

    Fixture.execute(db().owner, loss);

    assertClaimWaitsFor(member, ManualSql.RELEASE_0_2_0, db().closeLater(db().owner.connect()));
  }
}
