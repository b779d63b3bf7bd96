package io.baton.jepsen.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.server.Nginx;
import io.baton.jepsen.server.Server;
import io.baton.jepsen.server.Traefik;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The manual's configurations for nginx and Traefik, with pooled connections through {@code baton
 * proxy} to a warm service. Only their addresses are changed. Each successor's start is held up, so
 * that requests arrive while no member is active.
 */
@Tag(Tier.GATE)
@Tag(Area.NETWORK)
@Requires({Need.NGINX, Need.TRAEFIK, Need.PYTHON})
@WithTestbed
final class PoolingBalancersIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Less than the group's promote deadline, at which the held successor would be given up. */
  private static final Duration CUT_TIMEOUT = Duration.ofSeconds(20);

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static Path directory;
  private static RoutedService service;
  private static String proxy;

  @BeforeAll
  static void startService(Testbed testbed) throws Exception {
    directory = testbed.directory();
    try (InputStream program = PoolingBalancersIT.class.getResourceAsStream("keepalive.py")) {
      Files.copy(program, directory.resolve("keepalive.py"));
    }
    testbed.startCluster(1);
    GroupSpec spec = GroupSpec.newBuilder().setTtlMillis(30_000).build();
    service = new RoutedService(testbed, spec, PoolingBalancersIT::runArguments);
    proxy = "127.0.0.1:" + service.startRouting(RoutingMethod.PROXY);
  }

  private static List<String> runArguments(int port) {
    return List.of(
        "--warm",
        "--on-active=http://127.0.0.1:" + port + "/on",
        "--on-passive=http://127.0.0.1:" + port + "/off",
        "--restarts=0",
        "--",
        "/usr/bin/python3",
        directory.resolve("keepalive.py").toString(),
        Integer.toString(port),
        directory.toString());
  }

  @Test
  void nginx(Testbed testbed) throws Exception {
    try (Nginx nginx = new Nginx(testbed.machine("router"))) {
      nginx.configure(
          configuration("nginx").replace("listen 80;", "listen " + nginx.address() + ";"));
      survivesSwitchoversAndACrash(nginx);
    }
  }

  @Test
  void traefik(Testbed testbed) throws Exception {
    try (Traefik traefik = new Traefik(testbed.machine("router"), configuration("Traefik"))) {
      survivesSwitchoversAndACrash(traefik);
    }
  }

  /** Returns the first code block below the heading. */
  private static String configuration(String heading) throws IOException {
    String page = Files.readString(Checkout.root().resolve("docs/reference/routing.md"));
    String section = page.split("\n## " + heading + "\n", 2)[1];
    return section.split("```[a-z]*\n", 3)[1].replace("127.0.0.1:8080", proxy);
  }

  private static void survivesSwitchoversAndACrash(Server balancer) throws Exception {
    service.awaitActiveAndStandby();
    balancer.start();
    Await.until(
        "the route to work",
        TIMEOUT,
        () -> Nginx.get("http://" + balancer.address() + "/work").isPresent());

    for (int i = 0; i < 2; i++) {
      String former = fillPool(balancer);
      CompletableFuture<String> inFlight = send(balancer, "POST", "/slow");
      Await.until(
          "the slow request to arrive", TIMEOUT, directory.resolve("slow").toFile()::delete);
      Files.createFile(directory.resolve("hold"));
      service.beginSwitchover();

      assertThat(inFlight.get()).as("the request in flight").isEqualTo("200 " + former);
      Await.until(
          "the demoted member to lose its connections", CUT_TIMEOUT, () -> pooled(former) == 0);
      assertOnlyTheSuccessorResponds(balancer, former);
    }

    String crashed = fillPool(balancer);
    Files.createFile(directory.resolve("hold"));
    service.kill(service.awaitActiveAndStandby());
    Await.until("the crash to end the lease", TIMEOUT, service::hasNoActive);
    assertOnlyTheSuccessorResponds(balancer, crashed);
  }

  /** Returns the port of the active member, to which the balancer then has idle connections. */
  private static String fillPool(Server balancer) throws InterruptedException {
    service.awaitActiveAndStandby();
    List<String> responses = sendMany(balancer).stream().map(CompletableFuture::join).toList();
    assertThat(responses).allMatch(response -> response.startsWith("200 "));
    String port = responses.get(0).substring("200 ".length());
    assertThat(pooled(port)).as("pooled connections").isPositive();
    return port;
  }

  private static void assertOnlyTheSuccessorResponds(Server balancer, String former)
      throws IOException {
    List<CompletableFuture<String>> held = sendMany(balancer);
    Files.delete(directory.resolve("hold"));

    assertThat(held.stream().map(CompletableFuture::join))
        .allMatch(response -> response.startsWith("200 "))
        .doesNotContain("200 " + former);
  }

  /** Includes POST requests, which no balancer retries after a failure. */
  private static List<CompletableFuture<String>> sendMany(Server balancer) {
    return Stream.of("GET", "POST", "GET", "POST", "GET", "POST", "GET", "POST")
        .map(method -> send(balancer, method, "/work"))
        .toList();
  }

  private static CompletableFuture<String> send(Server balancer, String method, String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + balancer.address() + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(TIMEOUT)
            .build();
    return CLIENT
        .sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .thenApply(response -> response.statusCode() + " " + response.body());
  }

  private static int pooled(String port) {
    return Integer.parseInt(Nginx.get("http://127.0.0.1:" + port + "/pooled").orElseThrow());
  }
}
