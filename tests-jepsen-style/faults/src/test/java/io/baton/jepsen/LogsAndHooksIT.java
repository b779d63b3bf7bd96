package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.Role;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks docs/reference/logging.md against a real coordinator. */
@Timeout(300)
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
final class LogsAndHooksIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final LocalCluster cluster = LocalCluster.prepared(ClusterPlan.of(1));
  private final OperatorShell operator = OperatorShell.of(cluster);

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void changesLogLevelsAtRuntimeAndReportsAFailoverToTheLogAndTheHook() throws Exception {
    Path hookOutput = cluster.directory().resolve("told");
    cluster.configure(
        0,
        List.of(
            "--log.format=json",
            "--log.level=grpc=error",
            "--on-failover.command=echo $BATON_FROM $BATON_TO $BATON_CAUSE >>'"
                + hookOutput
                + "'"));
    cluster.startAll();
    cluster.awaitServing();

    assertThat(
            operator
                .run(Manual.commands("reference/logging.md", "Log levels"))
                .replaceAll(" +", " "))
        .containsSubsequence(
            "n1 info debug error 10m", "n1 info debug error ", "n1 info warn error");
    assertThatThrownBy(() -> operator.run("baton log-level loud"))
        .hasMessageContaining("'loud' is not one of");

    operator.run("baton group create web --ttl 30s --timeout 1m");
    try (Agent one = member("one")) {
      await().atMost(TIMEOUT).until(() -> one.group("web").role() == Role.ACTIVE);
      try (Agent two = member("two")) {
        await()
            .atMost(TIMEOUT)
            .until(() -> operator.run("baton members --timeout 1m").matches("(?s).*two.*READY.*"));
        one.group("web").setReadiness(Readiness.UNHEALTHY, "its disk is full");

        await()
            .atMost(TIMEOUT)
            .untilAsserted(() -> assertThat(hookOutput).hasContent("one two UNHEALTHY"));
        assertThat(two.group("web").role()).isEqualTo(Role.ACTIVE);
      }
    }
    await().atMost(TIMEOUT).until(() -> startedMembers().contains("two"));
  }

  private Agent member(String name) {
    Agent agent =
        Agent.builder().endpoints(cluster.apiAddress(0)).group("web").member(name).start();
    agent.group().ready();
    return agent;
  }

  private List<String> startedMembers() throws IOException {
    return Files.readAllLines(cluster.log(0)).stream()
        .filter(line -> line.contains("LEASE_STARTED") && line.endsWith("}}"))
        .map(line -> JsonParser.parseString(line).getAsJsonObject().getAsJsonObject("change"))
        .filter((JsonObject change) -> change.has("at"))
        .map(change -> change.get("member").getAsString())
        .toList();
  }
}
