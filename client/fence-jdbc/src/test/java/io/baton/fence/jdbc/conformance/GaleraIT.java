package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.servers.Account;
import io.baton.fence.jdbc.servers.GaleraCluster;
import io.baton.fence.jdbc.servers.Server;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The suite on a Galera cluster, with successive members on different nodes. A claim then never
 * waits for a transaction, because Galera aborts that. The cases about waiting expect this instead.
 */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.MARIADB, Need.GALERA})
final class GaleraIT extends ServerSuite
    implements EpochCases,
        TerminationCases,
        CallerTransactionCases,
        LostClaimCases,
        DueTimeCases,
        SetupCases,
        SharedLockCases,
        GaleraRaceCases,
        SlowCases {
  private GaleraCluster cluster;

  @Override
  Server startServer() throws Exception {
    cluster = GaleraCluster.start(machine());
    return cluster;
  }

  @Override
  public GaleraCluster cluster() {
    return cluster;
  }

  @BeforeEach
  void spreadMembers() {
    cluster.routeTo(1, 2, 0);
  }

  @Test
  void workThatIgnoresItsAbortCommitsNothing() throws Exception {
    Member former = db().member("a");
    Member successor = db().member("b");

    assertThatThrownBy(
            () ->
                former.inTransaction(
                    17,
                    connection -> {
                      successor.claim(23);
                      cluster.awaitReplication();
                      assertThat(catchThrowable(() -> Fixture.append(connection, 17))).isNotNull();
                      return Fixture.append(connection, 17);
                    }))
        .isInstanceOf(FencedException.class);

    assertThat(db().rows(17)).isZero();
  }

  @Test
  @Override
  public void aFrozenTransactionIsTerminatedAndItsCallerSeesFencedException() throws Exception {
    Member former = db().member("a");
    Member successor = db().member("b");

    assertThatThrownBy(
            () ->
                former.inTransaction(
                    17,
                    connection -> {
                      Fixture.append(connection, 17);
                      successor.write(23);
                      return true;
                    }))
        .isInstanceOf(FencedException.class);

    assertThat(List.of(db().rows(17), db().rows(23))).containsExactly(0, 1);
  }

  @Test
  @Override
  public void aTransactionThatEndsWithinTheGracePeriodCommits() throws Exception {
    assertSupersedesAtOnce(
        pool -> Member.current(pool, Fixture.RESOURCE, "b", Duration.ofDays(1), Fence.TIMEOUT),
        db().owner);
  }

  @Test
  @Override
  public void aSuccessorWithItsOwnUserNamesTheMissingPrivilege() throws Exception {
    assertSupersedesAtOnce(
        pool -> db().member(pool, "b"),
        cluster.newUser(db().owner, "SELECT, INSERT, UPDATE, DELETE"));
  }

  private void assertSupersedesAtOnce(Function<DataSource, Member> successor, Account user)
      throws SQLException {
    Connection open = db().openTransaction(db().member("a"), 17);
    cluster.awaitReplication();

    successor.apply(db().pool(Fixture.settings(user, 1))).claim(23);

    assertThatThrownBy(open::commit).isInstanceOf(SQLException.class);
    assertThat(db().rows(17)).isZero();
  }

  @Test
  @Override
  public void anInterruptEndsTheWait() throws Exception {
    cluster.routeTo(1);
    TerminationCases.super.anInterruptEndsTheWait();
  }

  /** Other nodes cannot see the uncommitted claim, so even a lower epoch aborts its transaction. */
  @Test
  @Override
  public void anUncommittedClaimIsTerminatedOnlyByAHigherEpoch() throws Exception {
    db().member("a").claim(5);
    Member pending = db().member(db().pool(1), "b");
    Connection open = db().closeLater(pending.begin());
    Fixture.append(open, 17);
    pending.check(open, 17);
    Member lower = db().member("c");

    lower.claim(9);

    assertThatThrownBy(open::commit).isInstanceOf(SQLException.class);
    Fixture.discard(open);
    pending.checkAndWrite(17);
    assertThatThrownBy(() -> lower.write(9)).isInstanceOf(FencedException.class);
    assertThat(db().rows(17)).isEqualTo(1);
  }
}
