package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import io.baton.fence.FencedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** HikariCP's usual settings, and a pool that its callers have used up. */
interface PoolCases extends Cases {
  int POOL_SIZE = 10;

  static Stream<Arguments> poolSettings() {
    return Stream.of("READ UNCOMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE")
        .flatMap(level ->
            Stream.of(
                Arguments.of(level, true, false),
                Arguments.of(level, true, true),
                Arguments.of(level, false, false),
                Arguments.of(level, false, true)));
  }

  @ParameterizedTest(name = "{0}, autoCommit={1}, connectionTestQuery={2}")
  @MethodSource("poolSettings")
  default void aFailoverWorksWithThesePoolSettings(
      String isolation, boolean autoCommit, boolean testQuery) throws Exception {
    HikariConfig settings = Fixture.settings(db().owner, 1);
    settings.setAutoCommit(autoCommit);
    if (testQuery) {
      settings.setConnectionTestQuery("SELECT 1");
    }
    db().server.setIsolation(db().owner, settings, isolation);
    HikariConfig same = new HikariConfig();
    settings.copyStateTo(same);
    Member former = db().member(db().pool(settings), "a");
    Member successor = db().member(db().pool(same), "b");

    former.createTable();
    former.write(5);
    former.checkAndWrite(6);
    Connection frozen = db().openTransaction(former, 7);
    successor.claim(8);
    successor.checkAndWrite(8);

    assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
    assertThat(List.of(db().rows(5), db().rows(6), db().rows(7), db().rows(8)))
        .containsExactly(1, 1, 0, 1);
  }

  @Test
  default void aClaimWorksWhenThePoolsTestQueryHasBegunATransaction() throws Exception {
    HikariConfig settings = Fixture.settings(db().owner, 1);
    settings.setMinimumIdle(1);
    settings.setAutoCommit(false);
    settings.setConnectionTestQuery("SELECT 1");

    db().member(db().pool(settings), "a").claim(17);

    assertThat(db().fenceRows("epoch")).isEqualTo("17");
  }

  @Test
  default void callersThatHoldEveryConnectionGetPastAFrozenPredecessor() throws Exception {
    db().openTransaction(db().member("a"), 17);
    Member successor = db().member(db().pool(POOL_SIZE), "b");

    checkOnEveryConnection(successor, 23);

    assertThat(db().rows(23)).isEqualTo(POOL_SIZE);
    assertThat(db().rows(17)).isZero();
  }

  /** All callers hold a connection before the first checks, and all are fenced at the same time. */
  default void checkOnEveryConnection(Member member, long epoch) throws Exception {
    Fixture.fill(member.database(), POOL_SIZE);
    CyclicBarrier all = new CyclicBarrier(POOL_SIZE);
    db().inParallel(
            POOL_SIZE,
            () -> {
              try (Connection connection = member.begin()) {
                all.await();
                member.check(connection, epoch);
                Fixture.append(connection, epoch);
                if (db().server.hasSharedLocks()) {
                  all.await();
                }
                connection.commit();
              }
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "SERIALIZABLE"})
  default void aFullPoolOfTransactionsThatHaveAlreadyWrittenGetsPastAFrozenPredecessor(
      String isolation) throws Exception {
    HikariConfig settings = Fixture.settings(db().owner, POOL_SIZE);
    db().server.setIsolation(db().owner, settings, isolation);
    db().openTransaction(db().member("a"), 17);
    Member successor = db().member(db().pool(settings), "b");
    Fixture.fill(successor.database(), POOL_SIZE);
    CountDownLatch all = new CountDownLatch(POOL_SIZE);
    Fixture.Task transaction =
        () -> {
          try (Connection connection = successor.begin()) {
            Fixture.append(connection, 23);
            all.countDown();
            all.await();
            successor.check(connection, 23);
            connection.commit();
          }
        };

    db().inParallel(
            POOL_SIZE,
            isolation.equals("SERIALIZABLE") || !db().server.keepsCallersWrites()
                ? () -> Fixture.retrying(transaction)
                : transaction);

    assertThat(db().rows(23)).isEqualTo(POOL_SIZE);
    assertThat(db().rows(17)).isZero();
  }

  @Test
  default void theSessionIsLeftAsItWasFound() throws Exception {
    HikariConfig settings = Fixture.settings(db().owner, 1);
    db().server.setIsolation(db().owner, settings, "SERIALIZABLE");
    Member member = db().member(db().pool(settings), "b");
    String before = sessionState(member);

    member.write(17);
    assertThat(sessionState(member)).isEqualTo(before);
    member.checkAndWrite(18);
    assertThat(sessionState(member)).isEqualTo(before);
    member.claim(19);
    assertThat(sessionState(member)).isEqualTo(before);
    assertThat(db().fenceRows("COUNT(*)")).isEqualTo("1");
  }

  private String sessionState(Member member) throws SQLException {
    try (Connection connection = member.database().getConnection()) {
      return Fixture.query(connection, db().server.sessionStateQuery());
    }
  }

  @Test
  default void aReadOnlyTransactionIsCheckedWithOrWithoutAClaim() throws Exception {
    Member reader = db().member(db().pool(1), "b");
    db().member("a").claim(5);

    assertThat(readOnlyCount(reader, 17)).isEqualTo("0");
    reader.write(17);
    assertThat(readOnlyCount(reader, 17)).isEqualTo("1");
    db().member("c").claim(23);
    assertThatThrownBy(() -> readOnlyCount(reader, 17)).isInstanceOf(FencedException.class);
  }

  private static String readOnlyCount(Member member, long epoch) throws SQLException {
    try (Connection connection = member.begin()) {
      connection.setReadOnly(true);
      member.check(connection, epoch);
      String count = Fixture.query(connection, "SELECT COUNT(*) FROM ledger");
      connection.commit();
      return count;
    }
  }

  @Test
  default void theReadOnlyFlagIsNoWayAroundTheFence() throws Exception {
    Member former = db().member("a");
    former.claim(17);
    Connection connection = db().closeLater(former.begin());
    connection.setReadOnly(true);
    former.check(connection, 17);

    db().member("b").claim(23);

    assertThatThrownBy(
            () -> {
              Fixture.append(connection, 17);
              connection.commit();
            })
        .isInstanceOf(SQLException.class);
    assertThat(db().rows(17)).isZero();
  }
}
