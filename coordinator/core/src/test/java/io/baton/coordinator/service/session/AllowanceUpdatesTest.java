package io.baton.coordinator.service.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Agent;
import io.baton.coordinator.service.Cluster;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.policy.StartAllowance;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AllowanceUpdatesTest {
  private final Cluster cluster = new Cluster(3);

  @Test
  void aHolderLearnsOfEachChangeOfItsAllowance() {
    Agent holder = cluster.member("a");
    assertThat(allowanceOf(holder).noReplacement()).isTrue();

    Evidence slow = new Evidence(List.of(), 0, "", 45_000);
    cluster.accept(
        new AgentCommand.SetReadiness(
            holder.session(),
            Cluster.GROUP,
            holder.joinRevision(),
            MemberReadiness.READY,
            "",
            slow));
    assertThat(allowanceOf(holder)).isEqualTo(new StartAllowance(90_000, true));

    cluster.member("b");
    assertThat(allowanceOf(holder)).isEqualTo(new StartAllowance(90_000, false));
  }

  private static StartAllowance allowanceOf(Agent agent) {
    return agent.stream.last(ToAgent.Assignment.class).timing().allowance();
  }
}
