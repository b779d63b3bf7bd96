package io.baton.jepsen.addresses;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients of one stable address reach the active member, with each {@link RoutingMethod}. */
@Tag(Tier.GATE)
@Tag(Area.NETWORK)
@Requires(Need.HAPROXY)
@WithTestbed
final class RoutingIT {
  private static final int REQUESTS_PER_SECOND = 50;
  private static RoutedService service;

  /** The long TTL and linger time keep a stall of this machine from failing a request. */
  @BeforeAll
  static void startService(Testbed testbed) throws InterruptedException {
    testbed.startCluster(1);
    GroupSpec spec = GroupSpec.newBuilder().setTtlMillis(30_000).build();
    service =
        new RoutedService(testbed, spec, port -> SwitchableServiceMain.runArguments(port, "3s"));
    service.awaitActiveAndStandby();
    testbed.shell().awaitStatusOk();
  }

  @ParameterizedTest
  @EnumSource
  void requestsFollowASwitchoverAndACrash(RoutingMethod method) throws Exception {
    service.awaitActiveAndStandby();
    int port = service.startRouting(method);
    Await.until(
        "the service to respond",
        Duration.ofMinutes(2),
        () -> Nginx.get("http://127.0.0.1:" + port).isPresent());

    try (TimedRequests requests = new TimedRequests(port, REQUESTS_PER_SECOND)) {
      service.switchover();
      requests.awaitSuccesses(10);
      if (method == RoutingMethod.PROXY) {
        assertThat(requests.end().failed()).as("requests that failed in the switchover").isZero();
      }
    }

    service.kill(service.awaitActiveAndStandby());
    try (TimedRequests requests = new TimedRequests(port, REQUESTS_PER_SECOND)) {
      requests.awaitSuccesses(10);
    }
  }
}
