package io.baton.coordinator.service.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Agent;
import io.baton.coordinator.service.Cluster;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.SlotReads;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.policy.StartAllowance;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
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

  @Test
  void theSlotsAreNotScannedOnceForEachHolder() throws Exception {
    assertThat(slotReadsOfARound(20)).isLessThan(slotReadsOfARound(2) + 200);
  }

  /** Returns the cost of a round in a group that has 200 slots, and has measured no start. */
  private long slotReadsOfARound(int holders) throws Exception {
    String name = "shards" + holders;
    cluster.accept(new GroupCommand.CreateGroup(name, GroupSpec.of(GroupMode.SHARDED, 200)));
    Agent[] agents = new Agent[holders];
    for (int i = 0; i < holders; i++) {
      agents[i] = cluster.agent(name + "-" + i);
      agents[i].join(name, "m" + i);
      cluster.commit();
    }
    cluster.run(3_500, agents);
    Group group = cluster.leader().state().requireGroup(name);
    assertThat(group.leases().map(Lease::member).distinct()).hasSize(holders);
    return SlotReads.during(group, () -> cluster.accept(new OperatorCommand.Pause(name, 0)));
  }

  private static StartAllowance allowanceOf(Agent agent) {
    return agent.stream.last(ToAgent.Assignment.class).timing().allowance();
  }
}
