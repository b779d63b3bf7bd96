package io.baton.jepsen.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An instance is frozen after it has read an unpaid order under a role, a job and both kinds of
 * lock. Another instance pays the orders, and the first one then goes on with its payments.
 */
@Tag(Tier.GATE)
@Tag(Area.FRAMEWORKS)
@Requires(Need.POSTGRES)
@WithTestbed
final class FrozenPayerIT {
  @Test
  void noOrderIsPaidTwice(Testbed testbed) throws Exception {
    PaymentService service =
        PaymentService.prepare(
            testbed, testbed.closeAfterwards(Postgres.start(testbed.machine("database"))));
    Instance frozen = service.a();
    for (Way way : Way.values()) {
      frozen.hold(way);
    }
    service.orders().add();
    frozen.start();
    await()
        .atMost(Instance.TIMEOUT)
        .until(() -> Stream.of(Way.values()).allMatch(frozen::isHolding));

    FaultRepair freeze = frozen.freeze();
    service.b().start();
    await().atMost(Instance.TIMEOUT).until(() -> service.orders().unpaid() == 0);
    for (Way way : Way.values()) {
      frozen.release(way);
    }
    freeze.repair();

    for (Way way : Way.values()) {
      await().atMost(Instance.TIMEOUT).until(() -> frozen.endedTransactions(way) > 0);
    }
    assertThat(service.orders().paidTwice()).as("orders that were paid twice").isEmpty();
  }
}
