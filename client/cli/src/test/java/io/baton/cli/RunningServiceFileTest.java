package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.cli.spec.GroupFile;
import io.baton.cli.spec.SpecDrift;
import io.baton.cli.spec.SpecFile;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code baton run -f} against a real coordinator. */
@Timeout(180)
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
final class RunningServiceFileTest {
  private static LiveCluster cluster;
  @TempDir Path directory;

  @BeforeAll
  static void start() throws IOException {
    cluster = new LiveCluster();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void aMemberRunsWithTheStoredSettingsAndShowsHowItsFileDiffers() throws IOException {
    cluster.baton("group create web ttl=30s gather=0s");
    Path file =
        write(
            """
            group: web
            ttl: 40s
            gather: 0s
            checks: {space: {disk: /, min-free: 1KB}}
            run:
              command: [sh, -c, 'touch "$0/ran"; until [ -e "$0/stop" ]; do sleep 0.1; done', DIRECTORY]
              settle-time: 0s
            """);

    CompletableFuture<CommandRun> run = CompletableFuture.supplyAsync(() -> run(file));
    try {
      LiveCluster.eventually(() -> Files.exists(directory.resolve("ran")));
      await()
          .pollInterval(Duration.ofMillis(500))
          .atMost(Duration.ofSeconds(15))
          .untilAsserted(() ->
              assertThat(cluster.baton("status web").out())
                  .contains("WARNING")
                  .containsIgnoringWhitespaces("checks.space", "baton apply -f"));
      assertThat(cluster.baton("apply -f " + file).code()).isZero();
      LiveCluster.eventually(
          () -> !cluster.operator().groups().members("web").toString().contains("checks.space"));
    } finally {
      Files.createFile(directory.resolve("stop"));
      var _ = run.join();
    }

    assertThat(run.join().err())
        .containsOnlyOnce("ttl is 30s instead of 40s; checks.space is missing")
        .contains("baton apply -f " + file);
  }

  @Test
  void theCommandGetsTheEnvironmentOfTheFile() throws IOException {
    Path file =
        write(
            """
            group: variables
            ttl: 30s
            gather: 0s
            run:
              command: [sh, -c, 'printf %s "$A,${EMPTY-unset},$1" >"$0/ran"; sleep 1', DIRECTORY, '${DOLLAR:-$}{HOME}']
              environment: {A: "b=c d", EMPTY: ""}
              settle-time: 0s
            """);

    CommandRun run = run(file);

    assertThat(directory.resolve("ran")).as(run.err()).hasContent("b=c d,,${HOME}");
    assertThat(run.err()).doesNotContain("baton apply");
  }

  @Test
  void anAppliedFileDoesNotDifferFromItsGroup() throws Exception {
    Path file = Path.of("../../docs/reference/groups.yaml");
    assertThat(cluster.baton("apply -f " + file).code()).isZero();

    for (GroupFile group : SpecFile.read("groups.yaml", Files.readString(file), Map.of())) {
      assertThat(drift(group).differences()).as(group.name()).isEmpty();
    }
  }

  @Test
  void onlyACheckWithAnotherTargetCountsAsNotRun() throws Exception {
    cluster.baton(
        "group create drifted checks.a.tcp=a:1 checks.b.tcp=b:1 checks.c.tcp=c:1 members.x.priority=1");
    String text =
        """
        group: drifted
        members: {x: {priority: -1}}
        checks: {a: {tcp: "a:2"}, b: {tcp: "b:1", fall: 5}}
        """;

    SpecDrift drift = drift(SpecFile.read("db.yaml", text, Map.of()).getFirst());

    assertThat(drift.checksNotRun()).containsExactly("checks.a");
    assertThat(drift.differences())
        .containsExactly(
            "members.x.priority is 1 instead of -1",
            "checks.a.tcp differs",
            "checks.b.fall differs",
            "checks.c is not in the file");
  }

  private static SpecDrift drift(GroupFile file) {
    return SpecDrift.of(file, cluster.operator().groups().get(file.name()).getSpec());
  }

  private Path write(String text) throws IOException {
    return Files.writeString(
        directory.resolve("service.yaml"), text.replace("DIRECTORY", "'" + directory + "'"));
  }

  private static CommandRun run(Path file) {
    return CommandRun.of("-e", cluster.endpoint(), "run", "-f", file.toString(), "--member=m");
  }
}
