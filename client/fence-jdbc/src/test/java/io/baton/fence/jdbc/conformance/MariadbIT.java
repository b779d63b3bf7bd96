package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.jdbc.servers.MariadbServer;
import io.baton.fence.jdbc.servers.Server;
import org.junit.jupiter.api.Test;

/** The suite on a single MariaDB server. */
final class MariadbIT extends Conformance implements SlowCases {
  @Override
  Server startServer() throws Exception {
    return MariadbServer.start();
  }

  @Test
  void aTableWithoutRowLocksIsRefused() throws Exception {
    Fixture.execute(
        db().owner, "ALTER TABLE baton_fence MODIFY resource VARCHAR(99), ENGINE = MyISAM");

    assertThatThrownBy(() -> db().member("a").write(17)).hasMessageContaining("ENGINE = InnoDB");
  }
}
