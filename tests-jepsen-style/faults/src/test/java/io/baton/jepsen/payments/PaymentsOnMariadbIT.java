package io.baton.jepsen.payments;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Mariadb;
import io.baton.jepsen.server.SqlServer;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;

/** The {@link PaymentSoak} on MariaDB, with snapshot isolation as in its current releases. */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
@Requires(Need.MARIADB)
final class PaymentsOnMariadbIT extends PaymentSoak {
  @Override
  SqlServer startDatabase(Machine machine) throws InterruptedException {
    return Mariadb.start(machine, "--innodb-snapshot-isolation=ON");
  }
}
