package io.baton.simulation.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.platform.CountedCluster.Cost;
import io.baton.testing.Work;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Bounds the commands, log entries and messages of the common operations. The counts are the same
 * on every machine, so a change that makes an operation more expensive fails here.
 */
final class OperationCostsTest {
  private final CountedCluster cluster = new CountedCluster();
  private CountedAgent active;
  private CountedAgent standby;

  private void startPairs(int count) {
    List<String> groups = IntStream.range(0, count).mapToObj(i -> "g" + i).toList();
    groups.forEach(group -> cluster.submit(new GroupCommand.CreateGroup(group, GroupSpec.DEFAULT)));
    cluster.run(100);
    active = new CountedAgent(cluster, "a", groups);
    cluster.run(5_000);
    standby = new CountedAgent(cluster, "b", groups);
    assertThat(active.roles()).isEqualTo(count);
  }

  private static void assertAtMost(Cost cost, int commands, int entries, int messages) {
    assertThat(cost.allCommands()).as("the commands of %s", cost).isLessThanOrEqualTo(commands);
    assertThat(cost.entries()).as("the entries of %s", cost).isLessThanOrEqualTo(entries);
    assertThat(cost.allMessages()).as("the messages of %s", cost).isLessThanOrEqualTo(messages);
  }

  @Test
  void aJoin() {
    startPairs(1);

    Cost cost = cluster.costOf(() -> new CountedAgent(cluster, "c", List.of("g0")));

    assertThat(cluster.agents.get(2).core.isJoined("g0")).isTrue();
    assertAtMost(cost, 2, 2, 8);
  }

  @Test
  void aHandover() {
    startPairs(1);

    Cost cost = cluster.costOf(() -> active.core.close(active.now()));

    assertThat(standby.roles()).isOne();
    assertAtMost(cost, 6, 2, 12);
  }

  @Test
  void aLockAndItsRelease() {
    startPairs(1);

    Cost cost =
        cluster.costOf(() -> {
          LockClaim.Terms terms = new LockClaim.Terms("lock", 1, Long.MAX_VALUE, 0, true);
          LockClaim claim = standby.core.claim(standby.now(), "g0", terms, () -> {});
          cluster.run(10);
          assertThat(claim.epoch()).isPositive();
          standby.core.release(standby.now(), "g0", claim);
        });

    assertAtMost(cost, 2, 2, 4);
  }

  @Test
  void aReportThatChangesNothingWritesNothing() {
    startPairs(1);
    standby.core.setReadiness(standby.now(), "g0", Readiness.SYNCING, "lag: 9 s");

    Cost cost =
        cluster.costOf(
            () -> standby.core.setReadiness(standby.now(), "g0", Readiness.SYNCING, "lag: 8 s"));

    assertThat(cost.messages()).containsEntry("Report", 1);
    assertAtMost(cost, 0, 0, 1);
  }

  @Test
  void renewalsAllocateNoMoreFor50TimesTheIdleGroups() {
    OperationCostsTest large = new OperationCostsTest();
    large.startPairs(100);
    large.cluster.run(5_000);
    startPairs(2);
    cluster.run(5_000);

    Work.Ratio ratio = Work.compare(() -> large.cluster.run(100), () -> cluster.run(100));

    assertThat(ratio.allocation()).isLessThan(1.2);
  }

  @Test
  void aDrainOf1000Roles() {
    startPairs(1_000);

    Cost cost =
        cluster.costOf(() -> cluster.submit(new OperatorCommand.DrainHost("a", true, 0, 1_000)));

    assertThat(standby.roles()).isEqualTo(1_000);
    assertAtMost(cost, 2_001, 9, 12_128);
    assertThat(cost.transmissions()).isLessThanOrEqualTo(100);
  }

  @Test
  void givingUp1000Roles() {
    startPairs(1_000);

    Cost cost = cluster.costOf(() -> active.core.close(active.now()));

    assertThat(standby.roles()).isEqualTo(1_000);
    assertAtMost(cost, 4_793, 13, 8_929);
    assertThat(cost.transmissions()).isLessThanOrEqualTo(100);
  }
}
