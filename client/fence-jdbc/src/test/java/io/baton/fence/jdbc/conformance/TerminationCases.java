package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.servers.Account;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Which sessions a claim terminates, and which it leaves alone. */
interface TerminationCases extends Cases {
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
}
