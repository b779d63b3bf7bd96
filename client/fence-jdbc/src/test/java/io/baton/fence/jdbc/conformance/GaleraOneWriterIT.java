package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.baton.fence.jdbc.servers.GaleraCluster;
import io.baton.fence.jdbc.servers.Server;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The suite on a Galera cluster whose members all use one node, as behind most proxies. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.MARIADB, Need.GALERA})
final class GaleraOneWriterIT extends ServerSuite
    implements EpochCases,
        TerminationCases,
        WaitingCases,
        CallerTransactionCases,
        UncommittedClaimCases,
        LostClaimCases,
        DueTimeCases,
        SetupCases,
        SharedLockCases,
        SlowCases {
  @Override
  Server startServer() throws Exception {
    return GaleraCluster.start(machine());
  }

  /** The oldest session checks last, when it has to skip the rows of all others. */
  @Test
  void sixtyFourTransactionsAreOpenAtOnce() throws Exception {
    Member active = db().member(db().pool(64), "a");
    active.claim(17);
    Deque<Connection> newestFirst = new ArrayDeque<>();
    while (newestFirst.size() < 64) {
      newestFirst.push(db().closeLater(active.begin()));
    }

    for (Connection connection : newestFirst) {
      active.check(connection, 17);
      Fixture.append(connection, 17);
    }
    for (Connection connection : newestFirst) {
      connection.commit();
    }

    assertThat(db().rows(17)).isEqualTo(64);
  }

  /** Terminating the predecessor would commit those writes, so the fence rolls them back first. */
  @Test
  @Override
  public void aClaimNeitherCommitsNorSilentlyDropsTheCallersEarlierWrites() throws Exception {
    db().openTransaction(db().member("a"), 17);
    Member successor = db().member(db().pool(1), "b");
    Connection connection = db().closeLater(successor.begin());
    Fixture.append(connection, 23);

    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(() -> successor.check(connection, 23))
        .satisfies(failure -> assertThat(failure.getSQLState()).isEqualTo("40001"));

    assertThat(db().rows(23)).isZero();
    Fixture.append(connection, 23);
    successor.check(connection, 23);
    connection.commit();
    assertThat(db().rows(23)).isEqualTo(1);
  }
}
