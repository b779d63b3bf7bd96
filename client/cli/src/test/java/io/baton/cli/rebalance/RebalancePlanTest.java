package io.baton.cli.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.baton.cli.text.Display;
import io.baton.proto.v1.CrossZoneFailover;
import io.baton.proto.v1.Failback;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.Presence;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RebalancePlanTest {
  private static final Move FIRST = new Move("g0", 0, "a", "b");

  @Test
  void aGroupWithManualCrossZoneFailoverMovesOnlyWithinItsZone() {
    // Only a and d share a zone.
    GetStatusResponse.Builder status = Clusters.of("abcd", "abcd", "abcd", "abcd");
    status
        .getGroupsBuilderList()
        .forEach(group ->
            group
                .getSpecBuilder()
                .setCrossZoneFailover(CrossZoneFailover.CROSS_ZONE_FAILOVER_MANUAL));

    assertThat(RebalancePlan.of(status.build(), Set.of(), LoadUnit.member).moves())
        .extracting(Move::to)
        .containsExactly("d", "d");
  }

  @Test
  void passesLoadAlongMembersThatShareOnlySomeGroups() {
    assertThat(
            RebalancePlan.of(Clusters.of("ab", "a", "bc").build(), Set.of(), LoadUnit.member)
                .moves())
        .containsExactly(FIRST, new Move("g2", 0, "b", "c"));
  }

  @Test
  void movesOnlyTheNamedGroupsButCountsAll() {
    assertThat(
            RebalancePlan.of(
                    Clusters.of("ab", "ab", "ab", "ab").build(), Set.of("g0"), LoadUnit.member)
                .moves())
        .containsExactly(FIRST);
  }

  @Test
  void movesTheSlotsOfNActiveGroups() {
    GetStatusResponse.Builder status = Clusters.of();
    IntStream.range(0, 3).forEach(i -> Clusters.addGroup(status, 2, "abc"));

    RebalancePlan plan = RebalancePlan.of(status.build(), Set.of(), LoadUnit.member);

    assertThat(plan.moves()).hasSize(2);
    assertThat(plan.loadsAfter(LoadUnit.member, plan.moves()).values()).containsOnly(2);
  }

  @Test
  void leavesAGroupAloneUnlessItIsStableAndAutomatic() {
    assertBlocked("cluster is paused", status -> status.getPausedBuilder());
    assertBlocked("being deleted", status -> status.getGroupsBuilder(0).setDeleting(true));
    assertBlocked("was deleted", status -> status.removeGroups(0));
    assertBlocked("flapping", status -> status.getGroupsBuilder(0).setFlappingSinceRevision(1));
    assertBlocked(
        "its mode",
        status -> status.getGroupsBuilder(0).getSpecBuilder().setMode(Mode.MODE_SHARDED));
    assertBlocked("no active member", status -> status.getGroupsBuilder(0).clearLeases());
    assertBlocked("in progress", status -> lease(status).getReleaseBuilder());
    assertBlocked("in progress", status -> lease(status).setStarted(false));
    assertBlocked("aborted", status -> lease(status).setHandoverAbortedAtRevision(1));
    assertBlocked("no longer holds", status -> lease(status).setMember("b"));
    assertBlocked("a is drained", status -> status.getMembersBuilder(0).setDrained(true));
  }

  @Test
  void avoidsCandidatesThatAreDoubtfulOrLessPreferred() {
    String reason = "b no longer qualifies";
    assertBlocked(reason, status -> status.getMembersBuilder(1).setStartFailed(true));
    assertBlocked(
        reason, status -> status.getMembersBuilder(1).setObstacle(Obstacle.OBSTACLE_CANNOT_START));
    assertBlocked(reason, status -> status.getMembersBuilder(1).setRenewedMillisAgo(4_000));
    assertBlocked(
        reason, status -> status.getMembersBuilder(1).setPresence(Presence.PRESENCE_GONE));
    assertBlocked(reason, status -> status.getMembersBuilder(0).getSiteBuilder().setWeight(2));
    assertBlocked(reason, status -> status.getGroupsBuilder(0).getReplicationBuilder());
    assertBlocked(
        reason,
        status -> {
          Clusters.setPriority(status.getGroupsBuilder(0), "absent", 1);
          status
              .getGroupsBuilder(0)
              .getSpecBuilder()
              .getFailoverBuilder()
              .setFailback(Failback.FAILBACK_PREFERRED);
        });
  }

  @Test
  void countsByHostIfEveryMemberHasItsOwnId() {
    GetStatusResponse status = onHosts(4, "xy").build();
    RebalancePlan byMember = RebalancePlan.of(status, Set.of(), LoadUnit.member);
    assertThat(new RebalanceReport(byMember, true).text(Display.PLAIN))
        .contains("Nothing to move", "--by host");

    RebalanceReport byHost =
        new RebalanceReport(RebalancePlan.of(status, Set.of(), LoadUnit.host), true);

    assertThat(byHost.json().get("hosts"))
        .isEqualTo(
            JsonParser.parseString(
                "[{host: x, before: 4, after: 2}, {host: y, before: 0, after: 2}]"));
    assertThat(byHost.json().getAsJsonArray("members")).hasSize(8);
    assertThat(byHost.text(Display.PLAIN)).contains("HOST").doesNotContain("--by host");
  }

  @ParameterizedTest
  @CsvSource({"xx, 0", "xxyy, 2", "x-, 0", "-y, 0", "x-y, 2"})
  void movesOnlyBetweenDifferentKnownHosts(String hosts, int moves) {
    RebalancePlan plan = RebalancePlan.of(onHosts(4, hosts).build(), Set.of(), LoadUnit.host);

    assertThat(plan.moves()).hasSize(moves).allMatch(move -> plan.destination(move).equals("y"));
    assertThat(plan.skipped()).hasSize(hosts.startsWith("-") ? 4 : 0);
  }

  @Test
  void spreadsAThousandGroupsOverTheirHostsWithTheFewestMoves() {
    RebalancePlan plan = RebalancePlan.of(onHosts(1_000, "xy").build(), Set.of(), LoadUnit.host);

    assertThat(plan.moves()).hasSize(500);
    assertThat(plan.loadsAfter(LoadUnit.host, plan.moves()).values()).containsExactly(500, 500);
  }

  /** Returns groups with one member for each letter, which is its host. A dash is no host. */
  private static GetStatusResponse.Builder onHosts(int groups, String hosts) {
    GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
    for (int i = 0; i < groups; i++) {
      Group.Builder group = Clusters.addGroup(status, 1, "abcd".substring(0, hosts.length()));
      group.getLeasesBuilder(0).setMember("a" + i);
      for (int j = 0; j < hosts.length(); j++) {
        Member.Builder member = status.getMembersBuilder(i * hosts.length() + j);
        String host = hosts.substring(j, j + 1).replace("-", "");
        member.setId(member.getId() + i).getSiteBuilder().setHost(host);
      }
    }
    return status;
  }

  private static Lease.Builder lease(GetStatusResponse.Builder status) {
    return status.getGroupsBuilder(0).getLeasesBuilder(0);
  }

  private static void assertBlocked(String reason, Consumer<GetStatusResponse.Builder> change) {
    GetStatusResponse.Builder status = Clusters.of("ab", "a");
    assertThat(RebalancePlan.of(status.build(), Set.of(), LoadUnit.member).moves())
        .containsExactly(FIRST);
    change.accept(status);
    assertThat(RebalancePlan.of(status.build(), Set.of(), LoadUnit.member).moves())
        .as(reason)
        .isEmpty();
    assertThat(RebalancePlan.obstacle(status.build(), FIRST).orElse("")).contains(reason);
  }
}
