package io.baton.jepsen.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.supervised.ProcessFault.Effect;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** An outage of the only coordinator, which outlasts every lease. */
final class CoordinatorOutage {
  private CoordinatorOutage() {}

  /** Checks that no web request fails from the start of the outage until all work has resumed. */
  static void run(LocalCluster cluster, Effect effect, List<ProgramGroup> groups)
      throws InterruptedException {
    List<WebClient> clients = groups.stream().flatMap(g -> g.webClients().stream()).toList();
    for (WebClient client : clients) {
      client.awaitResponse();
    }
    clients.forEach(WebClient::takeFailures);
    System.out.printf("%s coordinator: %s%n", LocalTime.now(ZoneOffset.UTC), effect);
    if (effect == Effect.KILLED) {
      cluster.kill9(0);
      outlastLeases(clients);
      cluster.start(0);
    } else {
      ProcessSuspension frozen = cluster.freeze(0);
      outlastLeases(clients);
      frozen.release();
    }
    cluster.awaitServing();
    for (ProgramGroup group : groups) {
      group.awaitWork();
      group.assertNoViolations();
    }
    assertThat(clients).flatMap(WebClient::takeFailures).as("failed web requests").isEmpty();
  }

  private static void outlastLeases(List<WebClient> clients) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(ProgramGroup.TTL.toMillis() * 3 / 2);
    for (WebClient client : clients) {
      client.awaitResponse();
    }
  }
}
