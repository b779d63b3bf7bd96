package io.baton.fence.jdbc.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.jdbc.servers.MariadbServer;
import io.baton.fence.jdbc.servers.Server;
import io.baton.jepsen.machine.Machines;
import io.baton.jepsen.server.Mariadb;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Galera's row locks are local to a node, so every entry point refuses it. */
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.MARIADB, Need.GALERA})
final class GaleraIT {
  @Test
  void everyEntryPointRefusesAGaleraNodeWithTheReasonAndTheRemedy() throws Exception {
    try (Machines machines = Machines.temporary();
        Server galera = new MariadbServer(Mariadb.startGalera(machines.machine("database")));
        Fixture db = new Fixture(galera)) {
      Member member = db.member("a");
      List<Fixture.Task> entryPoints =
          List.of(
              () -> member.write(17),
              () -> member.checkAndWrite(17),
              () -> member.claim(17),
              member::createTable,
              () -> member.fence().verify());

      for (Fixture.Task entryPoint : entryPoints) {
        assertThatThrownBy(entryPoint::run)
            .isInstanceOf(SQLException.class)
            .hasMessageContainingAll("Galera", "row locks are local to a node", "single primary");
      }
      assertThat(db.rows(17)).isZero();
    }
  }
}
