package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.MysqlServer;
import io.baton.fence.jdbc.servers.Server;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;

/**
 * The suite on MySQL 8.4 without the performance schema, as on small managed instances. MySQL
 * Connector/J prepares statements on the server, and omits those that it considers redundant.
 */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.MYSQL_8_4)
final class Mysql84TunedIT extends Conformance
    implements MixedVersionCases, SharedLockCases, SlowCases, InnodbCases {
  @Override
  Server startServer() throws Exception {
    return MysqlServer.start(
        machine(),
        "mysql",
        "?useServerPrepStmts=true&cachePrepStmts=true&useLocalSessionState=true"
            + "&useLocalTransactionState=true&elideSetAutoCommits=true",
        "--performance-schema=OFF");
  }
}
