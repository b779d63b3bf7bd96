package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.jdbc.servers.MariadbServer;
import io.baton.fence.jdbc.servers.Server;
import io.baton.jepsen.server.Mariadb;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The suite on a single MariaDB server. */
@Tag(Tier.GATE)
@Tag(Area.DATABASES)
@Requires(Need.MARIADB)
final class MariadbIT extends Conformance implements SharedLockCases, SlowCases {
  @Override
  Server startServer() throws Exception {
    return new MariadbServer(Mariadb.start(machine()));
  }

  @Test
  void aTableWithoutRowLocksIsRefused() throws Exception {
    Fixture.execute(
        db().owner, "ALTER TABLE baton_fence MODIFY resource VARCHAR(99), ENGINE = MyISAM");

    assertThatThrownBy(() -> db().member("a").write(17)).hasMessageContaining("ENGINE = InnoDB");
  }
}
