package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.FencedWork;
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
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The suite on a Galera cluster, with successive members on different nodes. A claim then never
 * waits for a transaction, because Galera aborts that. {@link GaleraOneWriterIT} has the cases
 * about waiting.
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
    Member successor = db().member("b");

    assertFencedWhile(connection -> {
      successor.claim(23);
      cluster.awaitReplication();
      assertThat(catchThrowable(() -> Fixture.append(connection, 17))).isNotNull();
      return Fixture.append(connection, 17);
    });
  }

  @Test
  void aFrozenTransactionIsAbortedAndItsCallerSeesFencedException() throws Exception {
    Member successor = db().member("b");

    assertFencedWhile(connection -> {
      Fixture.append(connection, 17);
      successor.write(23);
      return true;
    });

    assertThat(db().rows(23)).isEqualTo(1);
  }

  private void assertFencedWhile(FencedWork<Boolean, Exception> work) throws SQLException {
    Member former = db().member("a");
    assertThatThrownBy(() -> former.inTransaction(17, work)).isInstanceOf(FencedException.class);
    assertThat(db().rows(17)).isZero();
  }

  @Test
  void aClaimAbortsAnOpenTransactionWithoutAGracePeriodOrPrivileges() throws Exception {
    Account user = cluster.newUser(db().owner, "SELECT, INSERT, UPDATE, DELETE");
    Connection open = db().openTransaction(db().member("a"), 17);
    cluster.awaitReplication();
    DataSource pool = db().pool(Fixture.settings(user, 1));

    Member.current(pool, Fixture.RESOURCE, "b", Duration.ofDays(1), Fence.TIMEOUT).claim(23);

    assertThatThrownBy(open::commit).isInstanceOf(SQLException.class);
    assertThat(db().rows(17)).isZero();
  }

  /** Galera does not support user locks, and MariaDB 10.6.13 and 10.11.3 reject them. */
  @Test
  void aFencedTransactionTakesNoUserLock() throws Exception {
    db().member("a")
        .inTransaction(
            17,
            connection -> {
              assertThat(Fixture.query(connection, "SELECT RELEASE_ALL_LOCKS()")).isEqualTo("0");
              return true;
            });
  }

  /** Other nodes cannot see the uncommitted claim. */
  @Test
  void evenALowerEpochAbortsAnUncommittedClaimWhoseRetryThenWins() throws Exception {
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
