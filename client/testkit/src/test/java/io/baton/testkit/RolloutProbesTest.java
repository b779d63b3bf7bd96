package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.internal.runtime.Supervision;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the HTTP probes of members without listeners, beside an active member of an old release.
 */
final class RolloutProbesTest {
  private static final String GROUP = "jobs";
  private static final Duration TRIAL = Duration.ofSeconds(30);

  private final TestCluster cluster = TestCluster.start();
  private final Map<Agent, String> addresses = new HashMap<>();

  @BeforeEach
  void startOldRelease() {
    cluster.createGroup(GROUP);
    cluster.agent(GROUP, "old").start();
    cluster.awaitActive(GROUP, "old");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void standbysAreReadyAfterTheTrialAndStayReadyWithoutCoordinators() throws IOException {
    Agent first = startTrial();
    Agent second = start(cluster.agent(GROUP, "b").rollout("v2"));
    awaitStatus(second, "/passive", 200);
    assertThat(status(second, "/ready")).isEqualTo(503);
    assertThat(status(first, "/ready")).isEqualTo(200);

    cluster.advanceTime(TRIAL);
    awaitStatus(second, "/ready", 200);
    cluster.partition("b");
    cluster.advanceTime(Duration.ofSeconds(65));
    assertThat(status(second, "/ready")).isEqualTo(200);
    assertThat(status(second, "/live")).isEqualTo(200);
    cluster.heal("b");
  }

  @Test
  void aFailedTrialReturnsTheRoleAndLeavesTheReleaseUnready() throws IOException {
    Agent first = startTrial();
    first.group().fail("crashed");
    cluster.awaitActive(GROUP, "old");
    cluster.advanceTime(TRIAL);

    assertThat(status(first, "/ready")).isEqualTo(503);
    assertThat(status(first, "/passive")).isEqualTo(503);
    assertThat(status(first, "/live")).isEqualTo(200);
  }

  @Test
  void workThatIsRestartedDuringItsTrialIsUnreadyUntilItHasPassed() throws IOException {
    Agent first = startTrial();
    Supervision.of(first, GROUP).restarting("it has crashed");
    Supervision.of(first, GROUP).launched();
    assertThat(status(first, "/ready")).isEqualTo(503);

    cluster.advanceTime(TRIAL);
    awaitStatus(first, "/ready", 200);
  }

  @Test
  void localModeHasNoTrial() {
    try (Agent local = start(Agent.builder().local(true).rollout("v2").group(GROUP).member("a"))) {
      local.group().ready();
      awaitStatus(local, "/ready", 200);
    }
  }

  private Agent startTrial() {
    Agent agent = start(cluster.agent(GROUP, "a").rollout("v2", TRIAL));
    cluster.awaitActive(GROUP, "a");
    return agent;
  }

  private Agent start(AgentBuilder builder) {
    String address = "127.0.0.1:" + FreePorts.one();
    Agent agent = builder.http(address).start();
    addresses.put(agent, address);
    return agent;
  }

  private void awaitStatus(Agent agent, String path, int expected) {
    await(path).pollInterval(Duration.ofMillis(5)).until(() -> status(agent, path) == expected);
  }

  private int status(Agent agent, String path) throws IOException {
    URI uri = URI.create("http://" + addresses.get(agent) + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }
}
