package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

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

    assertThat(statement).as("statements of a first transaction").isGreaterThan(3);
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

    if (db().server.reportsEmptyTransactions()) {
      checkOnEveryConnection(active, 7);
    } else {
      // The callers have locked the row when they find it outdated, so all but one must retry.
      Fixture.fill(active.database(), POOL_SIZE);
      CountDownLatch all = new CountDownLatch(POOL_SIZE);
      Fixture.Task transaction =
          () -> {
            try (Connection connection = active.begin()) {
              all.countDown();
              all.await();
              active.check(connection, 7);
              Fixture.append(connection, 7);
              connection.commit();
            }
          };
      db().inParallel(POOL_SIZE, () -> Fixture.retrying(transaction));
    }

    assertThat(db().rows(7)).isEqualTo(POOL_SIZE);
    assertThat(db().fenceRows("epoch")).isEqualTo("7");
  }

  @Test
  default void explainGivesUpWhenThePoolIsExhausted() throws Exception {
    Member member = db().member(db().pool(1), "a");
    db().closeLater(member.begin());

    Fixture.finish(
        db().start(() ->
            assertThat(member.fence().explain(new SQLException("reset", "08006"), 17)).isEmpty()));
  }

  @Test
  default void aProcessThatIsFrozenAtARandomMomentCommitsNothingAfterItsSuccessorsClaim()
      throws Exception {
    assertThat(WriterProcess.freeze(db(), true, 10))
        .extracting(WriterProcess.Result::lateWrites)
        .containsOnly(0);
  }

  @Test
  default void withoutTheFenceAFrozenProcessCommitsAfterItsSuccessorsClaim() throws Exception {
    assertThat(WriterProcess.freeze(db(), false, 2))
        .extracting(WriterProcess.Result::lateWrites)
        .doesNotContain(0);
  }
}
