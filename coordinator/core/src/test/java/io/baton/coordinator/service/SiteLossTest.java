package io.baton.coordinator.service;

import static io.baton.coordinator.service.LargeCluster.TTL_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures, in simulated time, how long a failover takes if a whole host or site is lost. */
@Tag(Tier.GATE)
@Tag(Area.COORDINATORS)
final class SiteLossTest {
  private static final long LIMIT_MILLIS = TTL_MILLIS * 115 / 100;

  /** An agent's deadline is the TTL less a margin of a tenth, and the drift bound. */
  private static final long AGENT_DEADLINE_MILLIS = TTL_MILLIS * 89 / 100;

  private final LargeCluster large = new LargeCluster(2);
  private final List<MemoryCoordinator> coordinators = large.cluster.servers;
  private final List<String> groups = IntStream.range(0, 1_000).mapToObj(i -> "g" + i).toList();

  SiteLossTest() {
    groups.forEach(large::createGroup);
  }

  /** Starts one agent for each group. */
  private List<ObedientAgent> agents(String prefix) {
    return groups.stream().map(group -> large.agent(prefix + group, List.of(group))).toList();
  }

  @Test
  void aHostWith1000GroupsFailsOverOnTime() {
    ObedientAgent lost = large.agent("lost", groups);
    large.run(5_000);
    ObedientAgent survivor = large.agent("survivor", groups);
    assertThat(lost.activeEpochs()).hasSize(1_000);

    large.cutOff(List.of(lost), coordinators);

    assertThat(large.millisUntil(() -> survivor.activeEpochs().size() == 1_000))
        .isLessThanOrEqualTo(LIMIT_MILLIS);
  }

  @Test
  void aSiteWithTwoThirdsOf3000SessionsFailsOverOnTime() {
    List<ObedientAgent> lost = new ArrayList<>(agents("active-"));
    lost.addAll(agents("standby-"));
    List<ObedientAgent> survivors = agents("remote-");
    large.run(5_000);
    assertThat(survivors).allMatch(agent -> agent.activeEpochs().isEmpty());

    large.cutOff(lost, coordinators);

    assertThat(
            large.millisUntil(
                () -> survivors.stream().noneMatch(agent -> agent.activeEpochs().isEmpty())))
        .isLessThanOrEqualTo(LIMIT_MILLIS);
    assertThat(large.transfers()).isEqualTo(1);
  }

  @Test
  void aLeaderThatIsCutOffFromItsMembersCostsNoRole() {
    List<ObedientAgent> all = new ArrayList<>(agents("active-"));
    all.addAll(agents("standby-"));
    assertThatCuttingOffTheLeaderCostsNoRole(all);
  }

  @Test
  void aLeaderThatIsCutOffFromTwoHostsWithManyGroupsCostsNoRole() {
    assertThatCuttingOffTheLeaderCostsNoRole(
        List.of(large.agent("a", groups), large.agent("b", groups)));
  }

  private void assertThatCuttingOffTheLeaderCostsNoRole(List<ObedientAgent> all) {
    large.run(5_000);

    large.cutOff(all, List.of(large.cluster.leader()));
    large.run(2 * TTL_MILLIS);

    assertThat(large.transfers()).isEqualTo(1);
    assertThat(large.cluster.history(HistoryEvent.Type.LEASE_ENDED)).isEmpty();
    assertThat(large.longestSilenceMillis()).isLessThan(AGENT_DEADLINE_MILLIS);
  }
}
