package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimScheduler;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the fault {@code lose-site} itself, at the last level at which the leader suspects its own
 * network for every agent.
 */
@Tag(Tier.GATE)
@Tag(Area.SIMULATION)
final class SiteLossTest {
  private final SimulatedCluster cluster =
      new SimulatedCluster(Scenario.SITE_LOSS.withLevel(4), 1, SimulationTrace.OFF);

  @Test
  void aSiteThatBeginsWithTheLastMemberStillHasMostMembers() {
    cluster.run(FaultSchedule.parse("30s lose-site m18 for 20s"));

    assertThat(cluster.coverage().missing(List.of(CoverageCase.SUSPECTED_ITSELF))).isEmpty();
  }

  @Test
  void aLostSiteDoesNotRetransmitItsKeepalives() {
    // Half of the crashes reset the agent's connections anyway, so one loss may show nothing.
    StringJoiner losses = new StringJoiner("; ");
    for (int second = 30; second < 300; second += 50) {
      cluster.scheduler().at((second - 2) * SimScheduler.SECOND, this::delayAllKeepalives);
      losses.add(second + "s lose-site holder for 20s");
    }

    cluster.run(FaultSchedule.parse(losses.toString()));

    assertThat(cluster.coverage().missing(List.of(CoverageCase.SITE_FAILED_OVER))).isEmpty();
  }

  private void delayAllKeepalives() {
    for (SimAgent agent : cluster.agents()) {
      cluster.network().retransmissionDelay(agent, 4 * SimScheduler.SECOND);
    }
  }
}
