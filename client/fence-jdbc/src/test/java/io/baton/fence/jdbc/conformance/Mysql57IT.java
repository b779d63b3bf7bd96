package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.MariadbServer;
import io.baton.fence.jdbc.servers.Server;
import java.nio.file.Path;

/** The cases for what release 0.2.0 did on MySQL 5.7, which has no NOWAIT. */
final class Mysql57IT extends ServerSuite
    implements EpochCases, LostClaimCases, DueTimeCases, ManualSqlCases, CallerTransactionCases {
  @Override
  Server startServer() throws Exception {
    return MariadbServer.startMysql(Path.of(System.getenv("MYSQL57_HOME")));
  }
}
