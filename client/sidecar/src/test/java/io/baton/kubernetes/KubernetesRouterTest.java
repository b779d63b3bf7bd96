package io.baton.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.coordinator.memory.InMemoryCoordinator;
import io.baton.coordinator.service.CoordinatorCore;
import io.baton.operator.Operator;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a router, its probes and its metrics, between a real coordinator and a real API server. */
@Timeout(300)
final class KubernetesRouterTest extends NamespaceFixture {
  private final ScheduledExecutorService coreThread = Executors.newSingleThreadScheduledExecutor();
  private final HttpClient http = HttpClient.newHttpClient();
  private InMemoryCoordinator coordinator;
  private KubernetesRouter router;
  private int port;

  @Override
  String guideSection() {
    return "Routing by EndpointSlice";
  }

  @BeforeEach
  void startRouter() throws IOException {
    coordinator = new InMemoryCoordinator(coreThread, System::nanoTime, api -> api);
    CoordinatorCore core = coordinator.callOnCore(node -> node).join();
    var _ = coreThread.scheduleWithFixedDelay(core::tick, 0, 5, TimeUnit.MILLISECONDS);
    router =
        new KubernetesRouter(
            client,
            new EndpointSliceRoute(client, namespace, "jobs"),
            List.of(coordinator.endpoint()),
            "jobs",
            0);
    port =
        router.serve(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), System.err::println);
  }

  @AfterEach
  void stopRouter() {
    router.close();
    coordinator.close();
    coreThread.shutdownNow();
  }

  @Test
  void theProbesTheMetricsAndTheLogFollowEveryState() {
    awaitState(503, "no such group", "group jobs does not exist", "baton_lb_connected 1");
    createGroup();
    awaitState(503, "failed", "/jobs does not exist", "baton_lb_ready 0");
    createService();
    awaitState(200, "ok", "", "baton_lb_routed 0");

    for (String address : List.of("192.0.2.1", "192.0.2.2")) {
      Agent member = join(address);
      try (member) {
        eventually(() -> assertThat(addresses()).containsExactly(address));
        awaitState(200, "ok", "", "baton_lb_routed 1");
      }
    }
    eventually(() -> assertThat(addresses()).isEmpty());

    String stamp = slices().get(0).getMetadata().getAnnotations().get("baton.io/route");
    assertThat(stamp).matches("owner=jobs/0 cluster=\\S+ revision=\\d+ epoch=0");
    admin
        .resource(slices().get(0))
        .patch(
            "metadata: {annotations: {baton.io/route: " + stamp.replace("jobs/", "mail/") + "}}");
    awaitState(503, "conflict", "mail/0", "baton_lb_conflict 1");

    String endpoint = coordinator.endpoint();
    coordinator.close();
    awaitState(503, "disconnected", endpoint, "baton_lb_connected 0");
  }

  @Test
  void theGuideListsExactlyTheMetricsThatAreServed() {
    eventually(() ->
        assertThat(metricNames(get("/metrics").body().replaceAll("(?m)^#.*", "")))
            .isEqualTo(
                metricNames(Files.readString(GUIDE.resolveSibling("../reference/metrics.md")))));
  }

  private static Set<String> metricNames(String text) {
    return Pattern.compile("baton_lb_\\w+")
        .matcher(text)
        .results()
        .map(name -> name.group())
        .collect(Collectors.toSet());
  }

  private void awaitState(int code, String status, String problem, String metric) {
    eventually(() -> {
      HttpResponse<String> ready = get("/ready");
      assertThat(ready.body()).isEqualTo("{\"status\":\"" + status + "\"}\n");
      assertThat(ready.statusCode()).isEqualTo(code);
      assertThat(get("/live").statusCode()).isEqualTo(200);
      assertThat(router.problem().orElse("")).contains(problem);
      assertThat(router.problem().isEmpty()).isEqualTo(problem.isEmpty());
      assertThat(get("/metrics").body()).contains("\n" + metric);
    });
  }

  private void createGroup() {
    try (Operator operator =
        Operator.builder(coordinator.endpoint()).timeout(Duration.ofMinutes(1)).connect()) {
      operator
          .groups()
          .create(
              "jobs",
              GroupSpec.newBuilder()
                  .setMode(Mode.MODE_ACTIVE_PASSIVE)
                  .setTtlMillis(30_000)
                  .setGatherMillis(0)
                  .build());
    }
  }

  private Agent join(String address) {
    return Agent.builder()
        .endpoints(coordinator.endpoint())
        .group("jobs")
        .member("pod-" + address)
        .address(address + ":8080")
        .readiness(Readiness.READY)
        .start();
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://localhost:" + port + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
