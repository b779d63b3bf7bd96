package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.PostgresServer;
import io.baton.fence.jdbc.servers.Server;

/** The suite on PostgreSQL behind PgBouncer in transaction mode. */
final class PgBouncerIT extends Conformance implements SlowCases, PostgresCases {
  @Override
  Server startServer() throws Exception {
    return PostgresServer.start().behindPgBouncer();
  }
}
