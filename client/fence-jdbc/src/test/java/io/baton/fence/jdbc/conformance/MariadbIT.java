package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.servers.MariadbServer;
import io.baton.fence.jdbc.servers.Server;
import io.baton.jepsen.server.Mariadb;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;

/** The suite on a single MariaDB server. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.MARIADB)
final class MariadbIT extends Conformance
    implements MixedVersionCases, SharedLockCases, SlowCases, InnodbCases {
  @Override
  Server startServer() throws Exception {
    return new MariadbServer(Mariadb.start(machine()));
  }
}
