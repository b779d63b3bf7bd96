package io.baton.coordinator.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.process.CoreThread;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.service.port.ReplicatedLog;
import io.baton.coordinator.service.watch.LogFollowing;
import io.baton.coordinator.state.command.Round;
import io.baton.http.PageAuthorizer;
import io.baton.testing.Area;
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
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.GATE)
@Tag(Area.OPERATIONS)
class OpsServerTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final CoreThread core = new CoreThread(1, System::nanoTime, Throwable::printStackTrace);
  private final HttpClient client = HttpClient.newHttpClient();
  private volatile LogStatus log = log(10, 10);
  private volatile boolean leaderKnown;
  private volatile boolean leaderReported = true;
  private volatile boolean voter = true;
  private final LogFollowing following = new LogFollowing(new FollowerLog(), System.nanoTime());
  private final ReadinessMonitor readiness = new ReadinessMonitor(following::status, () -> voter);
  private OpsServer server;

  @BeforeEach
  void start() throws IOException {
    core.scheduleTicks(
        () -> following.update(leaderKnown, System.nanoTime()), () -> Long.MAX_VALUE);
    InetSocketAddress bind = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server =
        new OpsServer(bind, "prod", "n1", "1.2", PageAuthorizer.NONE, readiness::notReadyReason);
  }

  @AfterEach
  void stop() {
    readiness.close();
    server.close();
    core.stop();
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
        .untilAsserted(() -> {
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
    leaderKnown = true;
    readiness.start(ready -> {});

    awaitReady(200);
    assertThat(send("GET", "/readyz").statusCode()).isEqualTo(200);
  }

  @Test
  void notifiesTheListenerOfEveryReadinessChange() {
    List<Boolean> changes = new CopyOnWriteArrayList<>();
    leaderKnown = true;
    readiness.start(changes::add);
    awaitReady(200);

    leaderKnown = false;
    awaitReady(503);
    leaderKnown = true;
    awaitReady(200);
    readiness.close();

    assertThat(changes).containsExactly(true, false, true, false);
    awaitReason("the coordinator is starting or stopping");
  }

  @Test
  void notReadyWithoutALeader() {
    readiness.start(ready -> {});

    awaitReason("no coordinator leader is known");
  }

  @Test
  void aRestartedFollowerIsNotReadyUntilItKnowsWhatItHasMissed() {
    leaderKnown = true;
    leaderReported = false;
    readiness.start(ready -> {});

    awaitReason("the leader has not reported");
    leaderReported = true;
    awaitReady(200);
  }

  @Test
  void aJoiningCoordinatorIsNotReadyUntilItVotes() {
    leaderKnown = true;
    voter = false;
    readiness.start(ready -> {});

    awaitReason("the coordinator is not a voter");
  }

  @Test
  void notReadyIfCommittedEntriesAreNotAppliedWithinASecond() {
    log = log(7, 10);
    leaderKnown = true;
    readiness.start(ready -> {});

    awaitReason("the coordinator is behind: applied 7 of 10 entries");
  }

  @Test
  void notReadyWhileTheCoreThreadIsStuck() {
    leaderKnown = true;
    readiness.start(ready -> {});
    awaitReady(200);

    Semaphore stuck = new Semaphore(0);
    core.execute(stuck::acquireUninterruptibly);
    try {
      awaitReason("the core thread is busy");
    } finally {
      stuck.release();
    }
    awaitReady(200);
  }

  @Test
  void notReadyIfTheCoreThreadHasStopped() {
    leaderKnown = true;
    readiness.start(ready -> {});
    awaitReady(200);

    core.stop();
    awaitReason("the core thread is busy");
  }

  @Test
  void routableReportsItsCheck() throws Exception {
    assertThat(send("GET", "/routable").statusCode()).isEqualTo(503);
    server.setRoutableCheck(() -> CompletableFuture.completedFuture(Optional.of("cut off")));
    assertThat(send("GET", "/routable").body()).contains("not routable", "cut off");

    server.setRoutableCheck(() -> CompletableFuture.completedFuture(Optional.empty()));

    assertThat(send("GET", "/routable").statusCode()).isEqualTo(200);
    assertThat(send("POST", "/routable").statusCode()).isEqualTo(405);
    assertThat(send("GET", "/routable/x").statusCode()).isEqualTo(404);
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

  private final class FollowerLog implements ReplicatedLog {
    @Override
    public LogStatus status() {
      return log;
    }

    @Override
    public OptionalLong committedByLeader() {
      return leaderReported ? OptionalLong.of(log.committedIndex()) : OptionalLong.empty();
    }

    @Override
    public void propose(Round round) {}

    @Override
    public void stepDown(String reason) {}

    @Override
    public void transferLeadership(String reason) {}
  }
}
