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
