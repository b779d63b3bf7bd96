package io.baton.coordinator.service;

import static io.baton.coordinator.service.MemoryLog.peer;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a leader that may itself be at fault. It steps down if it cannot commit, and it transfers
 * leadership before it expires most of its sessions at once (protocol rule 10). A broken connection
 * ends no lease (rule 19).
 */
final class LeaderFaultTest {
  private final Cluster cluster = new Cluster(3);
  private final MemoryCoordinator first = cluster.servers.get(0);
  private final MemoryCoordinator second = cluster.servers.get(1);

  // ------------------------------------------------------------------ step-down, mass expiry (rule
  // 10)

  @Test
  void rule10_aLeaderThatCannotCommitOrReachAMajorityStepsDown() {
    cluster.agent("x");
    first.log.setLeaderStatus(9, peer("b", 9, 5_000), peer("c", 9, 5_000));
    cluster.run(1_000);
    assertThat(first.log.stepDowns).as("step-downs while rounds still commit").isEmpty();
    cluster.quorum = false;
    cluster.run(300);
    assertThat(first.log.stepDowns).as("step-downs before a round has stalled").isEmpty();
    cluster.run(320);
    assertThat(first.log.stepDowns).hasSize(1);
  }

  @Test
  void rule10_aLeaderStepsDownIfOnlyItsOwnDiskStalls() {
    cluster.member("x").keepAlive();
    first.log.setLeaderStatus(9, peer("b", 12, 0), peer("c", 12, 0));
    cluster.quorum = false;
    cluster.run(690);
    assertThat(first.log.stepDowns).isEmpty();
    cluster.run(30);
    assertThat(first.log.stepDowns).hasSize(1);
    assertThat(first.lines)
        .as("the Raft log reports the reason, so the core does not repeat it")
        .noneMatch(line -> line.contains(first.log.stepDowns.get(0)));
  }

  @Test
  void rule10_aLeaderThatReceivesNoRenewalsDetectsAStallByAnEmptyRound() {
    cluster.member("x");
    first.log.setLeaderStatus(9, peer("b", 12, 0), peer("c", 12, 0));
    cluster.quorum = false;
    cluster.run(1_250 + 620);
    assertThat(first.log.stepDowns).hasSize(1);
  }

  @Test
  void rule10_aLeaderStaysIfAllDisksStall() {
    cluster.agent("x");
    first.log.setLeaderStatus(9, peer("b", 9, 0), peer("c", 9, 0));
    cluster.quorum = false;
    cluster.run(5_000);
    assertThat(first.log.stepDowns).isEmpty();
  }

  @Test
  void theWinnerOfAnElectionCountsItselfAsTheLeaderOnlyWhenItIsReady() {
    long lostTerm = cluster.term();
    assertThat(second.node.hasLeaderAfter(lostTerm)).isFalse();

    cluster.depose(second);
    assertThat(first.node.hasLeaderAfter(lostTerm)).isTrue();
    assertThat(second.node.hasLeaderAfter(lostTerm)).isFalse();

    second.node.ready(cluster.term());
    assertThat(second.node.hasLeaderAfter(lostTerm)).isTrue();
  }

  private List<Agent> agents(int count) {
    List<Agent> agents = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      agents.add(cluster.agent("x" + i));
    }
    return agents;
  }

  private void runWith(List<Agent> agents, long millis) {
    cluster.run(millis, agents.toArray(new Agent[0]));
  }

  private int sessions() {
    return cluster.leader().state().sessions().size();
  }

  @Test
  void rule10_aLeaderThatLosesMostSessionsTransfersLeadershipAfterHalfOfTheTtl() {
    List<Agent> agents = agents(12);
    runWith(agents, 1_500);
    cluster.run(2_600);
    assertThat(first.log.transfers).hasSize(1);
    assertThat(sessions()).isEqualTo(12);
    assertThat(cluster.history(HistoryEvent.Type.LEADER_SUSPECTED_ITSELF)).hasSize(1);
    cluster.run(2_600);
    assertThat(sessions()).as("the transfer failed").isZero();
    assertThat(first.log.transfers).hasSize(1);
  }

  @Test
  void rule10_agentsThatCanUseARelayExpireWithoutATransfer() {
    List<Agent> agents = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      Agent agent = new Agent("x" + i);
      agent.canUseRelay = true;
      agent.connect(first);
      agents.add(agent);
    }
    runWith(agents, 3_000);
    assertThat(sessions()).isEqualTo(12);
    cluster.run(5_200);
    assertThat(sessions()).isZero();
    assertThat(first.log.transfers).isEmpty();
  }

  @Test
  void rule10_theTransferPrecedesTheFirstExpiryEvenIfDeadlinesAreStaggered() {
    List<Agent> agents = agents(20);
    runWith(agents, 1_000);
    for (int i = 0; i < 20; i++) {
      agents.get(i).keepAlive();
      cluster.run(50);
    }
    cluster.run(2_500);
    assertThat(first.log.transfers).hasSize(1);
    assertThat(sessions()).isEqualTo(20);
  }

  @Test
  void rule10_afterTheTransferTheNextLeaderExpiresNormally() {
    List<Agent> agents = agents(12);
    runWith(agents, 1_500);
    cluster.run(5_000);
    cluster.elect(second);
    agents.forEach(a -> a.connect(second));
    runWith(agents, 1_000);
    cluster.run(5_600);
    assertThat(second.log.transfers).isEmpty();
    assertThat(sessions()).isZero();
  }

  @Test
  void rule10_upToHalfOfTheSessionsExpireWithoutATransfer() {
    List<Agent> agents = agents(30);
    runWith(agents, 1_000);
    runWith(agents.subList(0, 15), 5_600);
    assertThat(first.log.transfers).isEmpty();
    assertThat(sessions()).isEqualTo(15);
  }

  @Test
  void rule10_theIncidentEndsWhenTheSessionsRenewAgain() {
    List<Agent> agents = agents(12);
    runWith(agents, 1_500);
    cluster.run(3_000);
    assertThat(first.log.transfers).hasSize(1);
    runWith(agents, 20_000);
    cluster.run(3_000);
    assertThat(first.log.transfers).hasSize(2);
    assertThat(sessions()).isEqualTo(12);
  }

  // ---------------------------------------------------------------- broken connections (rule 19)

  /** Sets the group's {@code disconnect-grace} and joins the given number of members. */
  private List<Agent> membersWithGrace(int count, long graceMillis) {
    FailoverPolicy defaults = FailoverPolicy.DEFAULT;
    FailoverPolicy policy =
        new FailoverPolicy(
            defaults.kind(),
            graceMillis,
            defaults.lockDelayMillis(),
            defaults.coolDownMillis(),
            defaults.flapBudget(),
            defaults.flapWindowMillis(),
            defaults.failback(),
            defaults.onCoordinatorLoss());
    cluster.accept(
        new GroupCommand.UpdateGroup(Cluster.GROUP, GroupSpec.DEFAULT.withFailover(policy), 0));
    List<Agent> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      members.add(cluster.member("m" + i));
    }
    return members;
  }

  @Test
  void rule19_aBrokenConnectionEndsNoLeaseEvenIfTheGroupHasStoredADisconnectGrace() {
    List<Agent> members = membersWithGrace(2, 1_000);
    runWith(members, 1_000);
    members.get(0).connection.closed();
    cluster.run(3_000, members.get(1));
    assertThat(cluster.holder()).isEqualTo("m0");
    cluster.run(2_500, members.get(1));
    assertThat(cluster.holder()).isEqualTo("m1");
  }
}
