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

/** How a claim waits for an open transaction on its own server. */
interface WaitingCases extends Cases {
  @Test
  default void aFrozenTransactionIsTerminatedAndItsCallerSeesFencedException() throws Exception {
    Member former = db().member("a");
    Member successor = db().member("b");

    assertThatExceptionOfType(FencedException.class)
        .isThrownBy(() ->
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
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(db().log)
                .anyMatch(
                    line -> line.matches(".*epoch 23 of \"jobs\" has waited .* \\(epoch 17, .*"))
                .anyMatch(line -> line.matches(".*terminated session \\d+ \\(epoch 17, user .*")));
  }

  @Test
  default void aTransactionThatEndsWithinTheGracePeriodCommits() throws Exception {
    Connection open = db().openTransaction(db().member("a"), 17);
    Member patient =
        Member.current(db().pool(1), Fixture.RESOURCE, "b", Duration.ofMinutes(1), Fence.TIMEOUT);

    Future<?> claim = db().start(() -> patient.claim(23));
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(10))
        .until(() -> !db().log.isEmpty());
    open.commit();
    Fixture.finish(claim);

    assertThat(db().rows(17)).isEqualTo(1);
  }

  @Test
  default void aSuccessorWithItsOwnUserNamesTheMissingPrivilege() throws Exception {
    db().openTransaction(db().member("a"), 17);
    Account user = db().server.newUser(db().owner, "SELECT, INSERT, UPDATE, DELETE");
    Member successor = db().hastyMember(db().pool(Fixture.settings(user, 2)), "b");

    assertThatThrownBy(() -> Fixture.finish(db().start(() -> successor.claim(23))))
        .isInstanceOf(SQLTimeoutException.class)
        .hasMessageContaining(db().server.terminationRemedy());
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(db().log).anyMatch(line -> line.contains("has waited")));

    db().server.allowTermination(user);
    db().member(db().pool(Fixture.settings(user, 2)), "b").write(23);
    assertThat(db().rows(17)).isZero();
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
