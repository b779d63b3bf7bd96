package io.baton.jepsen.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.addresses.TimedRequests.Totals;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.server.Nginx;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends 500 requests per second to one stable address while the active member changes, with each
 * {@link RoutingMethod} and default settings. No request may fail in a switchover through {@code
 * baton proxy}. The system property {@code trials} sets the repetitions.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.NETWORK)
@Requires(Need.HAPROXY)
@WithTestbed
final class RoutingBenchmark {
  @ParameterizedTest
  @EnumSource
  void failedRequests(RoutingMethod method, Testbed testbed) throws Exception {
    testbed.startCluster(3);
    RoutedService service =
        new RoutedService(
            testbed,
            GroupSpec.getDefaultInstance(),
            port -> SwitchableServiceMain.runArguments(port, "50ms"));
    service.awaitActiveAndStandby();
    int port = service.startRouting(method);
    Await.until(
        "the service to respond",
        Duration.ofMinutes(2),
        () -> Nginx.get("http://127.0.0.1:" + port).isPresent());

    List<Totals> switchovers = measure(service, port, true);
    List<Totals> kills = measure(service, port, false);

    System.out.println(
        "| Measurement | Failed requests | Failure window, ms | Highest latency, ms |");
    print(method + ": switchover", switchovers);
    print(method + ": kill -9", kills);
    if (method == RoutingMethod.PROXY) {
      assertThat(switchovers).extracting(Totals::failed).containsOnly(0);
    }
  }

  /** Each trial sends requests from a second before the change until three seconds after it. */
  private static List<Totals> measure(RoutedService service, int port, boolean planned)
      throws InterruptedException {
    List<Totals> trials = new ArrayList<>();
    for (int i = 0; i < Integer.getInteger("trials", 3); i++) {
      String active = service.awaitActiveAndStandby();
      try (TimedRequests requests = new TimedRequests(port, 500)) {
        TimeUnit.SECONDS.sleep(1);
        if (planned) {
          service.switchover();
        } else {
          service.kill(active);
        }
        TimeUnit.SECONDS.sleep(3);
        trials.add(requests.end());
      }
    }
    return trials;
  }

  private static void print(String title, List<Totals> trials) {
    System.out.printf(
        "| %s | %s | %s | %s |%n",
        title,
        medianAndMaximum(trials.stream().mapToDouble(Totals::failed)),
        medianAndMaximum(trials.stream().mapToDouble(Totals::windowMillis)),
        medianAndMaximum(trials.stream().mapToDouble(Totals::slowestMillis)));
  }

  private static String medianAndMaximum(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    return Math.round(sorted[sorted.length / 2])
        + " ("
        + Math.round(sorted[sorted.length - 1])
        + ")";
  }
}
