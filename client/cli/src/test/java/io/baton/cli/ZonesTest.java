package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests zone drains and manual cross-zone failover with a real coordinator and real agents. */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
final class ZonesTest {
  @AutoClose private final LiveCluster cluster = new LiveCluster();
  private final Agent east;

  ZonesTest() throws IOException {
    cluster.createGroup("db", Mode.MODE_ACTIVE_PASSIVE);
    run("group set db --cross-zone-failover manual");
    east = cluster.join("db", "e1", agent -> agent.zone("east"));
    cluster.join("db", "w1", agent -> agent.zone("west"));
  }

  @Test
  void statusAndExplainNameTheCommandThatCrossesZones() {
    east.close();
    LiveCluster.eventually(() -> cluster.holders().isEmpty());

    String advice =
        "is waiting for an operator to cross zones: zone east has no candidate. Try: baton failover db";
    assertThat(cluster.baton("status").out()).containsIgnoringWhitespaces(advice);
    assertThat(run("explain db")).contains(advice, "OTHER_ZONE");
    run("failover db");
    assertThat(cluster.holders()).containsExactly("w1");
  }

  @Test
  void theMemberTableShowsTheZones() {
    assertThat(run("members db -o wide")).contains("ZONE", "east", "west");
  }

  @Test
  void aDrainedHolderWaitsForASwitchover() {
    run("drain db e1 --no-wait");

    assertThat(run("explain db")).contains("e1 should hand over", "Try: baton switchover db");
    run("switchover db");
    assertThat(cluster.holders()).containsExactly("w1");
  }

  @Test
  void aZoneDrainMovesEveryGroupAndLastsUntilTheUndrain() {
    cluster.createGroup("web", Mode.MODE_ACTIVE_PASSIVE);
    cluster.join("web", "e2", agent -> agent.zone("east"));
    cluster.join("web", "w2", agent -> agent.zone("west"));

    assertThat(run("drain --zone east")).isEqualTo("Zone east is drained.\n");

    assertThat(cluster.holders()).containsExactly("w1", "w2");
    assertThat(cluster.baton("status").out()).contains("baton undrain --zone east");
    assertThat(run("history")).containsIgnoringWhitespaces("Zone east was marked as drained");
    assertThat(run("undrain db e1")).contains("still drained, because its zone is");
    assertThat(run("undrain --zone est")).contains("currently drained: east");
    assertThat(run("undrain --zone east")).isEqualTo("Zone east may be active again.\n");
    run("drain --zone west --force");
    assertThat(cluster.holders()).containsExactly("e1", "e2");
    assertThat(run("drain --zone west --abort")).contains("Zone west is no longer drained");
  }

  @Test
  void aZoneThatIsDownCanBeDrained() {
    east.close();

    run("drain --zone east");

    assertThat(cluster.holders()).containsExactly("w1");
  }

  @Test
  void aZoneThatCannotBeVerifiedIsNotDrained() {
    assertFails("drain --zone est", 5, "known zones: east, west");
    cluster.createGroup("web", Mode.MODE_ACTIVE_PASSIVE);
    cluster.join("web", "x", agent -> agent);
    assertFails("drain --zone east", 5, "report no zone and might run in it: x of web");
    assertThat(cluster.holders()).containsExactly("e1", "x");

    run("drain --zone east --skip-zone-check");

    assertThat(cluster.holders()).containsExactly("w1", "x");
  }

  @Test
  void rejectsConflictingArguments() {
    assertFails("drain --zone east --host h", 2, "specify either");
    assertFails("undrain db e1 --zone east", 2, "specify either");
    assertFails("drain db e1 --skip-zone-check", 2, "requires --zone");
    assertFails("group set db --cross-zone-failover never", 2, "manual");
  }

  @Test
  void aGroupFileSetsAndResetsTheSetting(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("db.yaml");
    cluster.join("db", "x", agent -> agent);

    run(
        "apply -f "
            + Files.writeString(file, "{group: db, ttl: 30s, cross-zone-failover: automatic}"));
    assertThat(cluster.baton("status").out()).doesNotContain("cross-zone-failover");
    run(
        "apply -f "
            + Files.writeString(file, "{group: db, ttl: 30s, cross-zone-failover: manual}"));
    assertThat(cluster.baton("status").out())
        .containsIgnoringWhitespaces("members without a zone: x");
  }

  private String run(String line) {
    CommandRun run = cluster.baton(line);
    assertThat(run.code()).as(run.err()).isZero();
    return run.out();
  }

  private void assertFails(String line, int code, String message) {
    CommandRun run = cluster.baton(line);
    assertThat(run.err()).contains(message);
    assertThat(run.code()).isEqualTo(code);
  }
}
