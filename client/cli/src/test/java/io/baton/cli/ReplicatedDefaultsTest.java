package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.Preference;
import io.baton.proto.v1.Deadlines;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Replication;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group that sets only {@code replication} is safe for a database. */
@Timeout(120)
@Tag(Tier.SLOW)
final class ReplicatedDefaultsTest {
  /** What the group file for PostgreSQL of 0.6.0 had to set. */
  private static final String SAFE =
      """
      last-standby-timeout: 10s
      max-lag: 1048576
      ttl: 10s
      deadlines: progress
      promote-deadline: 5m
      demote-deadline: 1m
      stall-timeout: 1m
      gather: 10s
      """;

  private final LiveCluster cluster = new LiveCluster();
  @TempDir private Path directory;

  ReplicatedDefaultsTest() throws IOException {}

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"synchronous", "asynchronous"})
  void everyWayToCreateAGroupStoresTheSafeValues(String mode) throws IOException {
    run("apply -f " + file("explicit", "replication: " + mode + "\n" + SAFE));

    run("group create created --replication " + mode);
    run("apply -f " + file("applied", "replication: " + mode));
    run("apply -f " + file("zoned", "replication: " + mode + "\nzones: []"));
    run("group create changed");
    run("group set changed --replication " + mode);
    run("group create reapplied");
    run("apply -f " + file("reapplied", "replication: " + mode));
    Replication replication = spec("explicit").getReplication();
    cluster
        .operator()
        .groups()
        .create("java", GroupSpec.newBuilder().setReplication(replication).build());
    cluster.start("joined", "a", agent -> agent.createGroup(Map.of("replication", mode)));
    LiveCluster.eventually(() -> cluster.read(state -> state.group("joined") != null));

    for (String group :
        List.of("created", "applied", "zoned", "changed", "reapplied", "java", "joined")) {
      assertThat(spec(group)).as(group).isEqualTo(spec("explicit"));
      assertThat(cluster.read(state -> state.requireGroup(group).info().spec()).settings())
          .as("an absent setting would mean the default of 0.6.0")
          .containsKeys(
              GroupSetting.DEADLINES,
              GroupSetting.LAST_STANDBY_TIMEOUT,
              GroupSetting.STALL_TIMEOUT);
    }
  }

  @Test
  void applyingAShortFileAgainChangesNothing() throws IOException {
    Path file = file("db", "replication: synchronous");
    run("apply -f " + file);

    assertThat(run("apply -f " + file)).contains("unchanged");
    run("group diff -f " + file);
  }

  @Test
  void chosenValuesSurviveAChangeOfReplicationAndDefaultsFollowIt() {
    run("group create plain --ttl 20s");
    run("group create db --ttl 20s");

    run("group set db --replication asynchronous --promote-deadline 30s");
    run("group set db --replication synchronous");

    assertThat(spec("db").getTtlMillis()).isEqualTo(20_000);
    assertThat(spec("db").getPromoteMillis()).isEqualTo(30_000);
    assertThat(spec("db").getDemoteMillis()).isEqualTo(60_000);
    run("group set db --replication none");
    assertThat(spec("db")).isEqualTo(spec("plain"));
  }

  @Test
  void anyLagCanBeChosenAndSurvivesAnExport() throws IOException {
    run("apply -f " + file("db", "replication: asynchronous\nzones: [a]"));

    run("group set db --max-lag any");
    String exported = run("group describe db -o yaml");
    var _ = cluster.operator().apply(Map.of("db", spec("db")));

    assertThat(exported).contains("max-lag: any", "zones: [a]").doesNotContain("deadlines");
    run("group diff -f " + Files.writeString(directory.resolve("export.yaml"), exported));
    assertThat(cluster.read(state -> state.requireGroup("db").info().spec()).preference().maxLag())
        .isEqualTo(Preference.ANY_LAG);
  }

  @Test
  void addingReplicationToAnExportLimitsTheLag() throws IOException {
    run("group create db");
    String edited =
        run("group describe db -o yaml").replace("replication: none", "replication: asynchronous");

    run("apply -f " + Files.writeString(directory.resolve("db.yaml"), edited));

    assertThat(cluster.read(state -> state.requireGroup("db").info().spec()).preference().maxLag())
        .isEqualTo(1_048_576);
  }

  @Test
  void theValuesThatEveryExportOfTheLastReleaseHasSelectTheDefaults() throws IOException {
    String exported = "deadlines: fixed\nlast-standby-timeout: 0s\nstall-timeout: 0s\n";
    run("group create plain");
    run("group create db --replication synchronous");

    run("group diff -f " + file("plain", exported));
    run("group diff -f " + file("db", exported + "replication: synchronous"));
    GroupSpec fromOldClient =
        spec("db").toBuilder()
            .setDeadlines(Deadlines.DEADLINES_FIXED)
            .setLastStandbyTimeoutMillis(0)
            .setStallTimeoutMillis(0)
            .build();
    var _ = cluster.operator().apply(Map.of("db", fromOldClient));

    assertThat(spec("db").getDeadlines()).isEqualTo(Deadlines.DEADLINES_PROGRESS);
    assertThat(spec("db").getLastStandbyTimeoutMillis()).isEqualTo(10_000);
    assertThat(spec("db").getStallTimeoutMillis()).isEqualTo(60_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--stall-timeout", "--last-standby-timeout"})
  void anOptionCannotSwitchATimeoutOff(String option) {
    CommandRun refused =
        cluster.baton("group create db --replication synchronous " + option + " 0s");

    assertThat(refused.err()).contains(option, "must be greater than 0");
    assertThat(refused.code()).isEqualTo(2);
  }

  private String run(String line) {
    CommandRun result = cluster.baton(line);
    assertThat(result.code()).as("%s: %s%s", line, result.out(), result.err()).isZero();
    return result.out();
  }

  private Path file(String group, String settings) throws IOException {
    return Files.writeString(
        directory.resolve(group + ".yaml"), "group: " + group + "\n" + settings + "\n");
  }

  private GroupSpec spec(String group) {
    return cluster.operator().groups().get(group).getSpec();
  }
}
