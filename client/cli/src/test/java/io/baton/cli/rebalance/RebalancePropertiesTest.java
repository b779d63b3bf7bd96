package io.baton.cli.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Failback;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Preference;
import io.baton.proto.v1.Spread;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks plans for random clusters against a separate statement of the rules. */
final class RebalancePropertiesTest {
  @Property(tries = 200)
  void everyMoveIsAllowedAndASecondRunMovesNothing(@ForAll long seed) {
    GetStatusResponse.Builder status = Clusters.random(seed, 10, 3);
    RebalancePlan plan = RebalancePlan.of(status.build(), Set.of(), LoadUnit.member);

    for (Move move : plan.moves()) {
      Group.Builder group = status.getGroupsBuilder(Integer.parseInt(move.group().substring(1)));
      assertThat(group.getLeases(move.slot()).getMember()).isEqualTo(move.from());
      assertThat(targets(status.build(), group.build(), move.from())).contains(move.to());
      assertThat(RebalancePlan.obstacle(status.build(), move)).isEmpty();
      long before = zoneSquares(group);
      group.getLeasesBuilder(move.slot()).setMember(move.to());
      if (group.getSpec().getSpread() == Spread.SPREAD_ZONE) {
        assertThat(zoneSquares(group)).isLessThanOrEqualTo(before);
      }
    }

    RebalancePlan second = RebalancePlan.of(status.build(), Set.of(), LoadUnit.member);
    assertThat(second.moves()).isEmpty();
    assertThat(second.loadsAfter(LoadUnit.member, List.of()))
        .isEqualTo(plan.loadsAfter(LoadUnit.member, plan.moves()));
    if (!plan.moves().isEmpty()) {
      assertThat(squares(second.loadsAfter(LoadUnit.member, List.of()).values()))
          .isLessThan(squares(plan.loadsAfter(LoadUnit.member, List.of()).values()));
    }
  }

  @Property(tries = 200)
  void noPlanForActivePassiveGroupsIsMoreEvenOrShorter(@ForAll long seed) {
    GetStatusResponse status = Clusters.random(seed, 8, 1).build();
    List<List<String>> choices = new ArrayList<>();
    for (Group group : status.getGroupsList()) {
      String holder = group.getLeases(0).getMember();
      choices.add(
          Stream.concat(Stream.of(holder), targets(status, group, holder).stream()).toList());
    }

    RebalancePlan plan = RebalancePlan.of(status, Set.of(), LoadUnit.member);

    int moves = plan.moves().size();
    assertThat(100 * squares(plan.loadsAfter(LoadUnit.member, plan.moves()).values()) + moves)
        .isEqualTo(bestScore(choices, new HashMap<>()));
  }

  /** Tries every assignment. The first choice of each group is its current holder. */
  private static long bestScore(List<List<String>> choices, Map<String, Integer> loads) {
    if (choices.isEmpty()) {
      return 100 * squares(loads.values());
    }
    long best = Long.MAX_VALUE;
    for (String member : choices.get(0)) {
      int moves = member.equals(choices.get(0).get(0)) ? 0 : 1;
      loads.merge(member, 1, Integer::sum);
      best = Math.min(best, moves + bestScore(choices.subList(1, choices.size()), loads));
      loads.merge(member, -1, Integer::sum);
    }
    return best;
  }

  private static List<String> targets(GetStatusResponse status, Group group, String from) {
    var failover = group.getSpec().getFailover();
    if (group.hasPaused() || failover.getKind() == FailoverKind.FAILOVER_KIND_MANUAL) {
      return List.of();
    }
    Preference preference = group.getSpec().getPreference();
    int highest = (preference.getMembersCount() > 0 ? 2 : 0) + preference.getZonesCount();
    int required =
        failover.getFailback() == Failback.FAILBACK_PREFERRED ? highest : rank(preference, from);
    return status.getMembersList().stream()
        .filter(
            member -> member.getGroup().equals(group.getName()) && member.getExcludedBy().isEmpty())
        .map(Member::getId)
        .filter(
            id -> group.getLeasesList().stream().noneMatch(lease -> lease.getMember().equals(id)))
        .filter(id -> rank(preference, id) >= required)
        .toList();
  }

  private static int rank(Preference preference, String member) {
    return (preference.containsMembers(member) ? 2 : 0)
        + (preference.getZonesList().contains(Clusters.zone(member)) ? 1 : 0);
  }

  private static long zoneSquares(Group.Builder group) {
    Map<String, Integer> counts = new HashMap<>();
    group
        .getLeasesList()
        .forEach(lease -> counts.merge(Clusters.zone(lease.getMember()), 1, Integer::sum));
    return squares(counts.values());
  }

  private static long squares(Collection<Integer> counts) {
    return counts.stream().mapToLong(count -> (long) count * count).sum();
  }
}
