package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.cli.Main;
import io.baton.cli.output.ProcessStreams;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a health check in a group's spec can trigger a failover. The test uses real
 * coordinators and two in-process agents, of which only one allows command checks from the spec.
 */
@Timeout(180)
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
final class SpecChecksIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void aFailedSpecCheckCausesAFailoverThatRecordsTheCheckAndItsExitCode(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path spec = directory.resolve("group.yaml");
    Files.writeString(spec, "group: orders\n");
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(3))) {
      baton(cluster, "apply", "-f", spec.toString());
      try (Agent withCommands = member(cluster, "m1").allowSpecCommands(true).start()) {
        withCommands.group().ready();
        assertThat(withCommands.group().awaitActive(TIMEOUT)).isPresent();
        try (Agent withoutCommands = member(cluster, "m2").start()) {
          withoutCommands.group().ready();
          Await.until(
              "the standby", TIMEOUT, () -> baton(cluster, "members").matches("(?s).*m2.*READY.*"));

          Files.writeString(
              spec,
              """
              group: orders
              checks:
                script: {command: [sh, -c, "echo disk is full; exit 3"], interval: 100ms}
              """);
          baton(cluster, "apply", "-f", spec.toString());

          assertThat(withoutCommands.group().awaitActive(TIMEOUT)).isPresent();
          assertThat(withCommands.group().lease()).isEmpty();
          Await.until(
              "the handover to appear in the history",
              TIMEOUT,
              () ->
                  baton(cluster, "history", "orders", "--handovers")
                      .matches(
                          "(?s).*m1 +m2 +UNHEALTHY .*check spec/script: sh exited with code 3.*"));
          assertThat(baton(cluster, "members"))
              .contains("check spec/script is not run: the service does not allow command checks");
        }
      }
    }
  }

  private static AgentBuilder member(LocalCluster cluster, String id) {
    return Agent.builder()
        .endpoints(cluster.endpoints().toArray(String[]::new))
        .group("orders")
        .member(id);
  }

  /** Runs the CLI, asserts that it succeeds, and returns its output. */
  private static String baton(LocalCluster cluster, String... arguments) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    ProcessStreams shell =
        new ProcessStreams(
            out,
            out,
            InputStream.nullInputStream(),
            false,
            Map.of(
                "BATON_ENDPOINTS",
                String.join(",", cluster.endpoints()),
                "USER",
                "test",
                "HOSTNAME",
                "here"));
    int status = new Main(shell).run(arguments);
    String text = output.toString(StandardCharsets.UTF_8);
    assertThat(status).as(text).isZero();
    return text;
  }
}
