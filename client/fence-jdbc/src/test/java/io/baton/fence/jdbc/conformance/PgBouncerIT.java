package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.PostgresServer;
import io.baton.fence.jdbc.servers.Server;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;

/** The suite on PostgreSQL behind PgBouncer in transaction mode. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.POSTGRES, Need.PGBOUNCER})
final class PgBouncerIT extends Conformance
    implements MixedVersionCases, SharedLockCases, SlowCases, PostgresCases {
  @Override
  Server startServer() throws Exception {
    return PostgresServer.start(machine()).behindPgBouncer();
  }
}
