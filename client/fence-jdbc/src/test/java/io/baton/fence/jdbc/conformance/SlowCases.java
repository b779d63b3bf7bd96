package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.FencedWork;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cases that take too long for the default build. */
interface SlowCases extends PoolCases {
  @Test
  default void aMemberMayFreezeAfterAnyStatementOfItsClaimOrTransaction() throws Exception {
    Member successor = db().member("b");
    successor.claim(0);
    Member other = Member.current(db().pool(1), "mail", "a", Fixture.GRACE_PERIOD, Fence.TIMEOUT);
    Connection bystander = db().openTransaction(other, -7);
    int statement = 1;
    while (freezesAfter(statement, successor)) {
      statement++;
    }

    assertThat(statement).as("statements of a first transaction").isGreaterThan(5);
    bystander.commit();
    assertThat(db().rows(-7)).isEqualTo(1);
  }

  /** Returns false if the transaction has fewer statements. */
  private boolean freezesAfter(int statement, Member successor) throws Exception {
    long epoch = 2L * statement;
    Freezer freezer = new Freezer(statement);
    try (HikariDataSource pool = new HikariDataSource(Fixture.settings(db().owner, 2))) {
      Future<?> writer = db().start(() -> db().member(freezer.around(pool), "a").write(epoch));
      await()
          .pollInterval(Duration.ofMillis(5))
          .until(() -> writer.isDone() || freezer.frozen.getCount() == 0);
      if (writer.isDone()) {
        Fixture.finish(writer);
        return false;
      }

      successor.write(epoch + 1);

      int committed = db().rows(epoch);
      freezer.thawed.countDown();
      Throwable failure = catchThrowable(() -> Fixture.finish(writer));
      assertThat(db().rows(epoch)).as("frozen after statement " + statement).isEqualTo(committed);
      if (committed == 0) {
        assertThat(failure)
            .as("frozen after statement " + statement)
            .isInstanceOf(FencedException.class);
      }
      return true;
    }
  }

  @Test
  default void callersThatHoldEveryConnectionRestoreALostClaim() throws Exception {
    Member active = db().member(db().pool(POOL_SIZE), "b");
    active.claim(7);
    Fixture.execute(db().owner, LostClaimCases.GO_BACK);

    checkOnEveryConnection(active, 7);

    assertThat(db().rows(7)).isEqualTo(POOL_SIZE);
  }

  @Test
  default void explainGivesUpWhenThePoolIsExhausted() throws Exception {
    Member member = db().member(db().pool(1), "a");
    db().closeLater(member.begin());

    Fixture.finish(
        db().start(
                () ->
                    assertThat(member.fence().explain(new SQLException("reset", "08006"), 17))
                        .isEmpty()));
  }

  /** Prints the ratios that docs/operations/performance.md quotes. */
  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  default void theCostOfAFencedTransactionIsMeasured(int inserts) throws Exception {
    DataSource pool = db().pool(1);
    Member current = db().member(pool, "a");
    Member old = Member.released("0.2.0", pool, "old", "a", Fixture.GRACE_PERIOD);
    current.claim(1);
    old.claim(1);
    FencedWork<Boolean, Exception> work =
        connection -> {
          for (int i = 0; i < inserts; i++) {
            Fixture.append(connection, 1);
          }
          return true;
        };
    Fixture.Task unfenced = () -> managed(current, false, work);

    double[] ratios =
        Cost.ratios(
            unfenced,
            () -> managed(current, true, work),
            () -> current.inTransaction(1, work),
            () -> old.inTransaction(1, work));

    System.out.printf(
        Locale.ROOT,
        "cost: %s, %d inserts: unfenced %.0f us; check %.2f, inTransaction %.2f, release 0.2.0"
            + " %.2f%n",
        getClass().getSimpleName(),
        inserts,
        ratios[0] / 1000,
        ratios[1],
        ratios[2],
        ratios[3]);
    assertThat(db().rows(1)).isEqualTo(4 * inserts * Cost.RUNS);
    assertThat(db().log)
        .as("an uncontended fence never waits")
        .noneMatch(line -> line.contains("has waited"));
  }

  private static void managed(Member member, boolean fenced, FencedWork<Boolean, Exception> work)
      throws Exception {
    try (Connection connection = member.begin()) {
      if (fenced) {
        member.check(connection, 1);
      }
      work.run(connection);
      connection.commit();
    }
  }
}
