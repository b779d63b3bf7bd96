package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.internal.runtime.FloatingIpCheck;
import io.baton.files.internal.MetadataKeys;
import io.baton.proto.v1.Mode;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checks that need no privileges. {@code FloatingIpIT} tests the address itself. */
@Timeout(120)
@Tag(Tier.SLOW)
final class FloatingIpSettingsTest {
  private final LiveCluster cluster;

  FloatingIpSettingsTest() throws IOException {
    cluster = new LiveCluster();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({"ttl: 4s, at least 5s", "on-coordinator-loss: hold-if-fenced, hold-if-fenced"})
  void unsafeSettingsAreRefusedWhicheverComesFirst(
      String setting, String message, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("web.yaml"), "group: web\n" + setting + "\n");
    cluster.baton("group create web gather=0s");
    try (Agent first = join("a")) {
      assertThat(obstacle(first)).isEmpty();
      assertThat(cluster.baton("apply -f " + file).err()).contains("a runs with --ip", message);
    }

    LiveCluster.eventually(() -> cluster.baton("apply -f " + file).code() == 0);

    assertThat(obstacle(join("b"))).contains(message);
  }

  @Test
  void theStatusShowsTheHolderAndWarnsOfDifferentAddresses() {
    cluster.createGroup("web", Mode.MODE_ACTIVE_PASSIVE);
    join("a");
    join("b");
    assertThat(cluster.baton("status").out())
        .containsOnlyOnce("192.0.2.10/24")
        .doesNotContain("different");

    cluster.join("web", "c", agent -> agent.metadata(MetadataKeys.FLOATING_IP, "192.0.2.1/24"));

    assertThat(cluster.baton("status").out())
        .containsIgnoringWhitespaces("different floating IPs: a differs from c");
  }

  @Test
  void aGroupWithSeveralActiveMembersIsUnsafe() {
    cluster.createGroup("web", Mode.MODE_ALL_ACTIVE);

    assertThat(obstacle(join("a"))).contains("active-passive");
  }

  @Test
  void anAssignmentWithoutAVerdictIsUnsafe() {
    cluster.createGroup("web", Mode.MODE_ACTIVE_PASSIVE);

    assertThat(obstacle(cluster.join("web", "a", agent -> agent))).contains("have not checked");
  }

  @ParameterizedTest
  @CsvSource({
    "run web, missing COMMAND",
    "run web --ip 192.0.2.1/24, used together",
    "run web --ip 192.0.2.1/24 --ip 192.0.2.1/32 --dev none0, given twice",
    "run web --ip 192.0.2.1/24 --dev none0 --forking, need a command"
  })
  void wrongOptionsFailBeforeAnythingStarts(String line, String message) {
    CommandRun run = cluster.baton(line);

    assertThat(run.err()).contains(message).hasLineCount(1);
    assertThat(run.code()).isEqualTo(2);
  }

  private Agent join(String id) {
    return cluster.join(
        "web", id, agent -> agent.metadata(MetadataKeys.FLOATING_IP, "192.0.2.10/24"));
  }

  private static String obstacle(Agent agent) {
    LiveCluster.eventually(() -> FloatingIpCheck.obstacle(agent, "web").isPresent());
    return FloatingIpCheck.obstacle(agent, "web").orElseThrow();
  }
}
