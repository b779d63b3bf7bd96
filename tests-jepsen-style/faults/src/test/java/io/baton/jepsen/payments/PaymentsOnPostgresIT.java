package io.baton.jepsen.payments;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.SqlServer;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;

/** The {@link PaymentSoak} on PostgreSQL. */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
@Requires(Need.POSTGRES)
final class PaymentsOnPostgresIT extends PaymentSoak {
  @Override
  SqlServer startDatabase(Machine machine) throws InterruptedException {
    return Postgres.start(machine);
  }
}
