package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockClaimState.Phase;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests an operator's release of a lock (protocol rule 16). The TTL plus drift is 5,050 ms. */
final class LockRevocationTest {
  private static final Command REVOKE = new LockCommand.RevokeLock(Cluster.GROUP, "lock");

  private final Cluster cluster = new Cluster(2);
  private final Agent waiter = cluster.member("waiter");
  private final Agent holder = cluster.member("holder");

  @BeforeEach
  void takeTheLock() {
    acquire(holder);
    acquire(waiter);
  }

  @Test
  void theHolderIsNotifiedBeforeTheNextAcknowledgement() {
    int from = holder.stream.sent.size();
    holder.keepAlive();
    cluster.accept(REVOKE);
    assertThat(holder.stream.kinds(from)).containsExactly("ClaimState", "Ack");
    assertThat(holder.stream.last(ToAgent.ClaimState.class).claim()).isNull();
  }

  @Test
  void theLockMovesAfterTheTtlAndDriftAlthoughItsHolderRenews() {
    cluster.accept(REVOKE);
    cluster.run(1_000, holder, waiter);
    cluster.accept(REVOKE);
    assertMovesAfter(4_050);
    assertThat(cluster.history(HistoryEvent.Type.LOCK_REVOKED)).hasSize(1);
  }

  @Test
  void aLoweredTtlDoesNotShortenTheWait() {
    cluster.accept(REVOKE);
    cluster.setTtl(2_000);
    assertMovesAfter(5_050);
  }

  @Test
  void aRestartedLeaderWaitsAgain() {
    cluster.accept(REVOKE);
    cluster.run(3_000, holder, waiter);
    MemoryCoordinator next = cluster.servers.get(1);
    next.restart();
    cluster.elect(next);
    holder.connect(next);
    waiter.connect(next);
    cluster.commit();
    assertThat(holder.stream.last(ToAgent.CompleteSet.class).claims()).isEmpty();
    assertMovesAfter(5_050);
  }

  @Test
  void aRepeatedRequestDoesNotReviveTheClaim() {
    cluster.accept(REVOKE);
    acquire(holder);
    assertThat(phases()).containsExactly(Phase.REVOKED, Phase.WAITING);
  }

  @Test
  void aRevokedClaimOutlivesItsSessionAndDelaysTheRemovalOfItsGroup() {
    cluster.accept(REVOKE);
    cluster.accept(new AgentCommand.CloseSession(holder.session()));
    cluster.accept(new GroupCommand.DeleteGroup(Cluster.GROUP, 0));
    waiter.stopped(cluster.requireLease().epoch());
    cluster.run(5_000);
    assertThat(cluster.leader().copyOfState().group(Cluster.GROUP)).isNotNull();
    cluster.run(100);
    assertThat(cluster.leader().state().groups()).isEmpty();
  }

  @Test
  void aMinimumHoldTimeEndsImmediately() {
    cluster.accept(new LockCommand.Release(holder.session(), Cluster.GROUP, 1, 3_600_000));
    cluster.accept(REVOKE);
    assertThat(phases()).containsExactly(Phase.HELD);
  }

  private void assertMovesAfter(long millis) {
    cluster.run(millis, holder, waiter);
    assertThat(phases()).containsExactly(Phase.REVOKED, Phase.WAITING);
    cluster.run(20, holder, waiter);
    assertThat(phases()).containsExactly(Phase.HELD);
  }

  private void acquire(Agent agent) {
    agent.connection.received(
        new FromAgent.Acquire(
            Cluster.GROUP, agent.joinRevision(), 1, "lock", 1, 3_600_000, true, 0));
    cluster.commit();
  }

  private List<Phase> phases() {
    return cluster.leader().state().locks().claims().stream().map(LockClaimState::phase).toList();
  }
}
