package io.baton.agent.internal.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.health.ConditionTable;
import io.baton.agent.internal.protocol.health.HealthReport;
import io.baton.agent.internal.protocol.health.MemberStatus;
import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.TrackRecord;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class RoleEndpointsTest {
  private static final RoleSnapshot PASSIVE = snapshot(0, false, true, false, Readiness.READY);
  private static final RoleSnapshot ACTIVE = snapshot(17, false, true, false, Readiness.READY);

  @Test
  void activeAndPassiveEndpointsReflectTheRole() {
    assertThat(status(ACTIVE, "/active")).isEqualTo(200);
    assertThat(status(ACTIVE, "/passive")).isEqualTo(503);
    assertThat(status(PASSIVE, "/active")).isEqualTo(503);
    assertThat(status(PASSIVE, "/passive")).isEqualTo(200);
  }

  @Test
  void aStandbyThatCannotTakeOverStillGetsReads() {
    RoleSnapshot stuck = snapshot(0, false, true, true, Readiness.READY);

    assertThat(status(stuck, "/passive")).isEqualTo(503);
    assertThat(status(stuck, "/replica")).isEqualTo(200);
    assertThat(status(ACTIVE, "/replica")).isEqualTo(503);
  }

  @Test
  void readyEndpointDoesNotDependOnTheRole() {
    assertThat(status(ACTIVE, "/ready")).isEqualTo(200);
    assertThat(status(PASSIVE, "/ready")).isEqualTo(200);
    assertThat(status(snapshot(0, false, true, false, Readiness.SYNCING), "/ready")).isEqualTo(503);
    assertThat(status(snapshot(0, false, false, false, Readiness.READY), "/ready")).isEqualTo(503);
  }

  @Test
  void liveEndpointFailsForAStuckCallbackButNotForAnUnhealthyService() {
    assertThat(status(snapshot(0, true, true, true, Readiness.READY), "/live")).isEqualTo(503);
    assertThat(status(snapshot(0, false, false, false, Readiness.UNHEALTHY), "/live"))
        .isEqualTo(200);
  }

  @Test
  void healthyEndpointFailsForABrokenServiceInAnyRole() {
    assertThat(status(ACTIVE, "/healthy")).isEqualTo(200);
    assertThat(status(PASSIVE, "/healthy")).isEqualTo(200);
    assertThat(status(snapshot(0, false, true, false, Readiness.SYNCING), "/healthy"))
        .isEqualTo(200);
    assertThat(status(snapshot(0, false, true, false, Readiness.UNHEALTHY), "/healthy"))
        .isEqualTo(503);
    assertThat(status(snapshot(17, false, true, false, Readiness.UNHEALTHY), "/healthy"))
        .isEqualTo(503);
    assertThat(status(snapshot(0, true, true, true, Readiness.READY), "/healthy")).isEqualTo(503);
  }

  @Test
  void healthyEndpointPassesWithoutCoordinators() {
    assertThat(status(snapshot(0, false, false, false, Readiness.UNHEALTHY), "/healthy"))
        .isEqualTo(200);
  }

  @Test
  void aStoppingMemberReturnsTheDrainingStatusIfRequested() {
    RoleSnapshot stopping = snapshot(0, true, true, false, Readiness.READY);

    assertThat(status(stopping, "/active")).isEqualTo(503);
    assertThat(status(stopping, "/active?draining=404")).isEqualTo(404);
    assertThat(status(PASSIVE, "/active?draining=404")).isEqualTo(503);
  }

  @Test
  void aMemberThatIsStillStoppingIsNotAStandby() {
    assertThat(status(snapshot(0, true, true, false, Readiness.READY), "/passive")).isEqualTo(503);
  }

  @Test
  void roleEndpointReturnsTheRoleAsJson() {
    assertThat(endpoints(ACTIVE, Set.of("jobs")).respond("GET", URI.create("/role")).body())
        .isEqualTo(
            "{\"group\":\"jobs\",\"member\":\"a\",\"role\":\"active\",\"epoch\":17,"
                + "\"remaining_millis\":900,\"ready\":true,\"why\":\"it says \\\"hi\\\"\","
                + "\"connected\":true,\"on_promises\":false,\"active\":[{\"slot\":0,\"member\":\"a\","
                + "\"address\":\"a:80\",\"epoch\":17}]}\n");
  }

  @Test
  void aMemberWhoseClusterWasReplacedSaysWhyItIsNotActive() {
    RoleSnapshot stopped =
        new RoleSnapshot(
            "jobs",
            "a",
            0,
            0,
            false,
            new RoleSnapshot.Contact(true, false, true, true, false),
            false,
            false,
            false,
            MemberStatus.of(),
            List.of());

    assertThat(status(stopped, "/active")).isEqualTo(503);
    assertThat(endpoints(stopped, Set.of("jobs")).respond("GET", URI.create("/active")).body())
        .contains("\"why\":\"the cluster has been replaced\"");
  }

  @Test
  void anObstacleFailsPassiveButNotReady() {
    HealthReport health =
        HealthReport.of(new Condition(Source.STANDBY, Condition.Kind.FAILING, "missing"));
    Standing standing =
        new Standing(Obstacle.CANNOT_START, Standing.Rollout.NONE, false, false, false);
    RoleSnapshot standby =
        new RoleSnapshot(
            "jobs",
            "a",
            0,
            0,
            false,
            PASSIVE.contact(),
            false,
            false,
            false,
            new MemberStatus(health, health.fitness(), standing, TrackRecord.NEW, "", false, false),
            List.of());

    assertThat(status(standby, "/passive")).isEqualTo(503);
    assertThat(status(standby, "/ready")).isEqualTo(200);
  }

  @Test
  void noProbeFailsWhileTheClaimOfAHolderIsDeferred() {
    RoleSnapshot claimant =
        new RoleSnapshot(
            "jobs",
            "a",
            17,
            900,
            false,
            new RoleSnapshot.Contact(true, true, false, false, true),
            false,
            false,
            false,
            statusOf(Readiness.UNHEALTHY, "a lock is unavailable"),
            List.of());

    for (String page : List.of("/live", "/ready", "/healthy", "/active")) {
      assertThat(status(claimant, page)).as(page).isEqualTo(200);
    }
    assertThat(endpoints(claimant, Set.of("jobs")).respond("GET", URI.create("/role")).body())
        .contains("\"on_promises\":true");
  }

  @Test
  void requiresAGroupInThePathIfThereAreSeveral() {
    RoleEndpoints endpoints = endpoints(ACTIVE, new TreeSet<>(Set.of("jobs", "mails")));

    assertThat(endpoints.respond("HEAD", URI.create("/groups/jobs/active")).status())
        .isEqualTo(200);
    assertThat(endpoints.respond("GET", URI.create("/groups/others/active")).status())
        .isEqualTo(404);
    assertThat(endpoints.respond("GET", URI.create("/active")).body())
        .isEqualTo("{\"error\":\"name a group\",\"groups\":[\"jobs\",\"mails\"]}\n");
  }

  @Test
  void rejectsUnsupportedMethodsAndUnknownPaths() {
    assertThat(endpoints(ACTIVE, Set.of("jobs")).respond("POST", URI.create("/active")).status())
        .isEqualTo(405);
    assertThat(status(ACTIVE, "/actve")).isEqualTo(404);
    assertThat(endpoints(ACTIVE, Set.of("jobs")).respond("OPTIONS", URI.create("*")).status())
        .isEqualTo(404);
  }

  @Test
  void liveAndReadyCoverAllGroups() {
    RoleSnapshot stuck = snapshot(0, true, true, true, Readiness.READY);
    RoleEndpoints endpoints =
        endpoints(
            Set.of("a", "b", "c"),
            Set.of("a", "b", "c"),
            group -> group.equals("b") ? stuck : ACTIVE);

    assertThat(endpoints.respond("GET", URI.create("/live")).status()).isEqualTo(503);
    assertThat(endpoints.respond("GET", URI.create("/ready")).status()).isEqualTo(200);
  }

  @Test
  void aGroupThatIsJoinedLaterTakesTheProcessOutOfNoBalancer() {
    RoleSnapshot syncing = snapshot(0, false, true, false, Readiness.SYNCING);
    RoleEndpoints endpoints =
        endpoints(Set.of("a"), Set.of("a", "b"), group -> group.equals("a") ? ACTIVE : syncing);

    assertThat(endpoints.respond("GET", URI.create("/active")).status()).isEqualTo(200);
    assertThat(endpoints.respond("GET", URI.create("/ready")).status()).isEqualTo(200);
    assertThat(endpoints.respond("GET", URI.create("/groups/b/ready")).status()).isEqualTo(503);
  }

  @Test
  void anAgentWithoutGroupsIsLiveAndReadyButNotActive() {
    RoleEndpoints endpoints = endpoints(Set.of("a"), Set.of(), group -> ACTIVE);

    assertThat(endpoints.respond("GET", URI.create("/live")).status()).isEqualTo(200);
    assertThat(endpoints.respond("GET", URI.create("/ready")).status()).isEqualTo(200);
    assertThat(endpoints.respond("GET", URI.create("/active")).status()).isEqualTo(404);
  }

  private static int status(RoleSnapshot snapshot, String path) {
    return endpoints(snapshot, Set.of("jobs")).respond("GET", URI.create(path)).status();
  }

  private static RoleEndpoints endpoints(RoleSnapshot snapshot, Set<String> groups) {
    return endpoints(groups, groups, group -> snapshot);
  }

  private static RoleEndpoints endpoints(
      Set<String> configured, Set<String> current, Function<String, RoleSnapshot> snapshots) {
    return new RoleEndpoints(
        configured,
        new RoleEndpoints.Groups() {
          @Override
          public Set<String> names() {
            return new TreeSet<>(current);
          }

          @Override
          public Optional<RoleSnapshot> snapshot(String group) {
            return Optional.of(group).filter(current::contains).map(snapshots);
          }

          @Override
          public boolean isBroken() {
            return false;
          }
        });
  }

  private static MemberStatus statusOf(Readiness readiness, String reason) {
    ConditionTable table = new ConditionTable();
    table.setReadiness(ConditionTable.SERVICE, Source.SERVICE, readiness, reason);
    HealthReport health = new HealthReport(table.all(), table.note(), 0, "", 0);
    return new MemberStatus(health, health.fitness(), null, TrackRecord.NEW, "", false, false);
  }

  private static RoleSnapshot snapshot(
      long epoch, boolean stopping, boolean joined, boolean stuck, Readiness readiness) {
    return new RoleSnapshot(
        "jobs",
        "a",
        epoch,
        epoch == 0 ? 0 : 900,
        stopping,
        new RoleSnapshot.Contact(joined, joined, false, false, false),
        stuck,
        false,
        false,
        statusOf(readiness, "it says \"hi\""),
        epoch == 0 ? List.of() : List.of(new ActiveMember(0, 17, "a", "a:80", Map.of(), true)));
  }
}
