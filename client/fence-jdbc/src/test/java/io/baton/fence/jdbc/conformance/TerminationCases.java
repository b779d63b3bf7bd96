package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.servers.Account;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Which sessions a claim terminates, and which it leaves alone. */
interface TerminationCases extends Cases {
  @Test
  default void aFrozenTransactionIsTerminatedAndItsCallerSeesFencedException() throws Exception {
    Member former = db().member("a");
    Member successor = db().member("b");

    assertThatExceptionOfType(FencedException.class)
        .isThrownBy(
            () ->
                former.inTransaction(
                    17,
                    connection -> {
                      Fixture.append(connection, 17);
                      successor.write(23);
                      return true;
                    }))
        .withCauseInstanceOf(SQLException.class);

    assertThat(db().rows(17)).isZero();
    assertThat(db().rows(23)).isEqualTo(1);
    assertThat(db().log)
        .anyMatch(line -> line.matches(".*epoch 23 of \"jobs\" has waited .* \\(epoch 17, .*"))
        .anyMatch(line -> line.matches(".*terminated session \\d+ \\(epoch 17, user .*"));
  }

  @Test
  default void explainWorksOnAThreadThatWasInterruptedAndKeepsItsStatus() throws Exception {
    Fence former = db().member("a").fence();
    db().member("b").claim(23);

    Thread.currentThread().interrupt();
    boolean explained = former.explain(new SQLException("reset", "08006"), 17).isPresent();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(explained).isTrue();
  }

  @Test
  default void explainRecognizesATerminatedSessionAndNothingElse() throws Exception {
    Member former = db().member(db().pool(1), "a");
    Connection frozen = db().openTransaction(former, 17);
    db().member("b").claim(23);
    Throwable failure = new IllegalStateException("wrapped", catchThrowable(frozen::commit));
    Fixture.discard(frozen);
    Fence restarted = db().member("a").fence();

    assertThat(restarted.explain(new SQLException("duplicate key", "23505"), 17)).isEmpty();
    assertThat(restarted.explain(failure, 17).orElseThrow()).hasCause(failure);
    assertThat(db().member("b").fence().explain(new SQLException("conflict", "40001"), 23))
        .isEmpty();
  }

  @Test
  default void aTransactionThatEndsWithinTheGracePeriodCommits() throws Exception {
    Connection open = db().openTransaction(db().member("a"), 17);
    Member patient =
        Member.current(db().pool(1), Fixture.RESOURCE, "b", Duration.ofMinutes(1), Fence.TIMEOUT);

    Future<?> claim = db().start(() -> patient.claim(23));
    await().pollInterval(Duration.ofMillis(10)).until(() -> !db().log.isEmpty());
    open.commit();
    Fixture.finish(claim);

    assertThat(db().rows(17)).isEqualTo(1);
  }

  @Test
  default void aFailoverInOneSchemaLeavesAnotherSchemaAlone() throws Exception {
    db().server.allowTermination(db().owner);
    Account production = db().newSchema();
    Member valid = db().member(db().pool(Fixture.settings(production, 2)), "a");
    Connection open = db().openTransaction(valid, 17);
    Connection frozen = db().openTransaction(db().member("a"), 17);

    db().member("b").claim(23);

    open.commit();
    assertThat(Fixture.query(open, "SELECT COUNT(*) FROM ledger")).isEqualTo("1");
    assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
  }

  @Test
  default void aFailoverOfOneResourceLeavesAnotherResourceAlone() throws Exception {
    Member other = Member.current(db().pool(2), "mail", "a", Fixture.GRACE_PERIOD, Fence.TIMEOUT);
    Connection open = db().openTransaction(other, 3);
    db().openTransaction(db().member("a"), 17);

    db().member("b").claim(23);

    open.commit();
    assertThat(db().rows(3)).isEqualTo(1);
  }

  @Test
  default void aConnectionThatWasFencedEarlierSurvivesInAnUnfencedTransaction() throws Exception {
    Member former = db().member("a");
    Connection reused = db().openTransaction(former, 17);
    reused.commit();
    Fixture.append(reused, 0);
    db().openTransaction(former, 17);

    db().member("b").claim(23);

    reused.commit();
    assertThat(db().rows(0)).isEqualTo(1);
  }

  @Test
  default void aSuccessorWithItsOwnUserNamesTheMissingPrivilege() throws Exception {
    db().openTransaction(db().member("a"), 17);
    Account user = db().server.newUser(db().owner, "SELECT, INSERT, UPDATE, DELETE");
    Member successor = db().hastyMember(db().pool(Fixture.settings(user, 2)), "b");

    assertThatThrownBy(() -> Fixture.finish(db().start(() -> successor.claim(23))))
        .isInstanceOf(SQLTimeoutException.class)
        .hasMessageContaining(db().server.terminationRemedy());
    assertThat(db().log).anyMatch(line -> line.contains("has waited"));

    db().server.allowTermination(user);
    db().member(db().pool(Fixture.settings(user, 2)), "b").write(23);
    assertThat(db().rows(17)).isZero();
  }

  @Test
  default void aSupersededCallerThatFreezesBeforeItsRollbackDoesNotBlockLaterEpochs()
      throws Exception {
    Member former = db().member("a");
    former.claim(5);
    db().member("b").claim(17);
    Connection frozen = db().closeLater(former.begin());
    assertThatThrownBy(() -> former.check(frozen, 5)).isInstanceOf(FencedException.class);

    db().member("c").write(23);

    assertThat(db().rows(23)).isEqualTo(1);
  }

  @Test
  default void anInterruptEndsTheWait() throws Exception {
    db().openTransaction(db().member("a"), 17);
    Member patient =
        Member.current(db().pool(1), Fixture.RESOURCE, "b", Duration.ofMinutes(1), Fence.TIMEOUT);
    Connection connection = db().closeLater(patient.begin());

    Thread.currentThread().interrupt();
    Throwable failure = catchThrowable(() -> patient.check(connection, 23));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure).isInstanceOf(SQLException.class).hasMessageContaining("interrupted");
  }
}
