package io.baton.jepsen.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.SqlServer;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Seed;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Orders arrive all the time, while the instances suffer {@link RandomFaults} for ten minutes. The
 * system property {@code minutes} changes that time.
 */
@WithTestbed
abstract class PaymentSoak {
  private static final Duration DURATION = Duration.ofMinutes(Long.getLong("minutes", 10));
  private static final long ORDER_INTERVAL_MILLIS = 250;

  abstract SqlServer startDatabase(Machine machine) throws InterruptedException;

  @Test
  final void everyOrderIsPaidExactlyOnce(Testbed testbed) throws Exception {
    PaymentService service =
        PaymentService.prepare(
            testbed, testbed.closeAfterwards(startDatabase(testbed.machine("database"))));
    Orders orders = service.orders();
    RandomFaults faults = new RandomFaults(service, Seed.get());
    service.instances().forEach(Instance::start);
    CountDownLatch end = new CountDownLatch(1);
    FutureTask<Boolean> customers =
        new FutureTask<>(() -> {
          while (!end.await(ORDER_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
            orders.add();
          }
          return true;
        });
    new Thread(customers, "customers").start();

    try {
      long start = System.nanoTime();
      while (System.nanoTime() - start < DURATION.toNanos()) {
        faults.next();
      }
    } finally {
      end.countDown();
    }

    customers.get();
    await("all orders to be paid").atMost(Instance.TIMEOUT).until(() -> orders.unpaid() == 0);
    // A graceful shutdown waits for the work of the instance that was thawed last.
    service.instances().forEach(Instance::stop);
    report(service, faults);
    assertThat(orders.paidTwice()).as("orders that were paid twice").isEmpty();
  }

  private static void report(PaymentService service, RandomFaults faults) throws SQLException {
    System.out.println("Faults with seed " + Seed.get() + ": " + faults.counts());
    for (Way way : Way.values()) {
      System.out.printf(
          "%s: %d payments by a, %d by b; %d transactions failed%n",
          way,
          service.orders().payments(way, service.a()),
          service.orders().payments(way, service.b()),
          service.a().failedTransactions(way) + service.b().failedTransactions(way));
    }
  }
}
