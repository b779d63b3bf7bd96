package io.baton.coordinator.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.rpc.FakeApi;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.http.PageAuthorizer;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.SLOW)
class OpsServerTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ExecutorService core = Executors.newSingleThreadExecutor();
  private final HttpClient client = HttpClient.newHttpClient();
  private final FakeApi api = new FakeApi();
  private volatile boolean voter = true;
  private final ReadinessMonitor readiness = new ReadinessMonitor(api, core, () -> voter);
  private OpsServer server;

  @BeforeEach
  void start() throws IOException {
    InetSocketAddress bind = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server =
        new OpsServer(bind, "prod", "n1", "1.2", PageAuthorizer.NONE, readiness::notReadyReason);
  }

  @AfterEach
  void stop() {
    readiness.close();
    server.close();
    core.shutdownNow();
  }

  private HttpResponse<String> send(String method, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + server.port() + path);
    HttpRequest request =
        HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build();
    return client.send(request, HttpResponse.BodyHandlers.ofString());
  }

  private HttpResponse<String> awaitReady(int status) {
    return await()
        .atMost(TIMEOUT)
        .until(() -> send("GET", "/ready"), response -> response.statusCode() == status);
  }

  private void awaitReason(String reason) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> {
              HttpResponse<String> response = send("GET", "/ready");
              assertThat(response.statusCode()).isEqualTo(503);
              assertThat(response.body()).contains("\"reason\":\"" + reason);
            });
  }

  private static LogStatus log(long applied, long committed) {
    return new LogStatus(
        LogStatus.RaftRole.FOLLOWER, 3, "n2", applied, committed, committed, List.of());
  }

  @Test
  void healthIsOkWhileTheProcessServes() throws Exception {
    HttpResponse<String> response = send("GET", "/health");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Content-Type")).hasValue("application/json");
    assertThat(response.body())
        .isEqualTo("{\"status\":\"ok\",\"cluster\":\"prod\",\"id\":\"n1\",\"version\":\"1.2\"}\n");
    assertThat(send("GET", "/livez").statusCode()).isEqualTo(200);
  }

  @Test
  void notReadyBeforeStartupCompletes() throws Exception {
    assertThat(send("GET", "/ready").statusCode()).isEqualTo(503);
  }

  @Test
  void readyOnceALeaderIsKnownAndCommittedEntriesAreApplied() throws Exception {
    api.hint = new LeaderHint(3, "n2", "127.0.0.1:7000");
    api.log = log(10, 10);
    readiness.start(ready -> {});

    awaitReady(200);
    assertThat(send("GET", "/readyz").statusCode()).isEqualTo(200);
  }

  @Test
  void notifiesTheListenerOfEveryReadinessChange() {
    List<Boolean> changes = new CopyOnWriteArrayList<>();
    api.hint = new LeaderHint(3, "n2", "127.0.0.1:7000");
    api.log = log(10, 10);
    readiness.start(changes::add);
    awaitReady(200);

    api.hint = new LeaderHint(3, "", "");
    awaitReady(503);
    api.hint = new LeaderHint(4, "n1", "127.0.0.1:7000");
    awaitReady(200);
    readiness.close();

    assertThat(changes).containsExactly(true, false, true, false);
    awaitReason("the coordinator is starting or stopping");
  }

  @Test
  void notReadyWithoutALeader() {
    api.log = log(10, 10);
    readiness.start(ready -> {});

    awaitReason("no coordinator leader is known");
  }

  @Test
  void aRestartedFollowerIsNotReadyUntilItKnowsWhatItHasMissed() {
    api.hint = new LeaderHint(3, "n2", "127.0.0.1:7000");
    api.log = log(10, 10);
    api.leaderReported = false;
    readiness.start(ready -> {});

    awaitReason("the leader has not reported");
    api.leaderReported = true;
    awaitReady(200);
  }

  @Test
  void aJoiningCoordinatorIsNotReadyUntilItVotes() {
    api.hint = new LeaderHint(3, "n2", "127.0.0.1:7000");
    api.log = log(10, 10);
    voter = false;
    readiness.start(ready -> {});

    awaitReason("the coordinator is not a voter");
  }

  @Test
  void notReadyIfCommittedEntriesAreNotAppliedWithinASecond() {
    api.hint = new LeaderHint(3, "n2", "127.0.0.1:7000");
    api.log = log(7, 10);
    readiness.start(ready -> {});

    awaitReason("the coordinator is behind: applied 7 of 10 entries");
  }

  @Test
  void notReadyIfTheCoreThreadDoesNotRespond() {
    core.execute(
        () -> {
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
          }
        });
    readiness.start(ready -> {});

    awaitReason("the core thread is busy");
  }

  @Test
  void notReadyIfTheCoreThreadHasStopped() {
    core.shutdown();
    readiness.start(ready -> {});

    awaitReason("cannot query the core thread");
  }

  @Test
  void headRespondsLikeGetWithoutABody() throws Exception {
    HttpResponse<String> response = send("HEAD", "/health");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body()).isEmpty();
    assertThat(send("HEAD", "/ready").statusCode()).isEqualTo(503);
  }

  @Test
  void rejectsUnknownPathsAndMethods() throws Exception {
    assertThat(send("GET", "/").statusCode()).isEqualTo(404);
    assertThat(send("GET", "/health/x").statusCode()).isEqualTo(404);
    HttpResponse<String> posted = send("POST", "/health");
    assertThat(posted.statusCode()).isEqualTo(405);
    assertThat(posted.headers().firstValue("Allow")).hasValue("GET, HEAD, OPTIONS");
  }
}
