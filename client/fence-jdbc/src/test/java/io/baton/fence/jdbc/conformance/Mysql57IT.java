package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.MariadbServer;
import io.baton.fence.jdbc.servers.Server;
import io.baton.jepsen.server.Mariadb;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;

/** The cases for what release 0.2.0 did on MySQL 5.7, which has no NOWAIT. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.MYSQL_5_7)
final class Mysql57IT extends ServerSuite
    implements SharedLockCases,
        EpochCases,
        LostClaimCases,
        DueTimeCases,
        ManualSqlCases,
        CallerTransactionCases,
        UncommittedClaimCases {
  @Override
  Server startServer() throws Exception {
    return new MariadbServer(
        Mariadb.startMysql(machine(), Checkout.cache().resolve("mysql/bin/mysqld")));
  }
}
