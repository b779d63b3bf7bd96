package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.state.lock.LockClaimState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how many rounds a lock with a queue takes. */
final class ContendedLockTest {
  private final LargeCluster large = new LargeCluster(1);
  private final Cluster cluster = large.cluster;
  private final List<ObedientAgent> agents =
      Stream.of("holder", "waiter", "last")
          .map(id -> large.agent(id, List.of(Cluster.GROUP)))
          .toList();

  ContendedLockTest() {
    acquire(agents.get(0));
    acquire(agents.get(1));
    cluster.leader().log.proposed.clear();
  }

  private void acquire(ObedientAgent agent) {
    agent.send(
        new FromAgent.Acquire(
            Cluster.GROUP, agent.joinRevision(Cluster.GROUP), 1, "lock", 1, 0, true, 0));
    large.settle();
  }

  private Stream<Long> queue() {
    return cluster.leader().state().locks().queue(Cluster.GROUP, "lock").stream()
        .map(LockClaimState::session);
  }

  private long session(int agent) {
    return cluster.leader().state().sessionsOf(agents.get(agent).id).get(0).id();
  }

  @Test
  void aClaimAtTheEndOfTheQueueSharesTheRoundOfTheHoldersRelease() {
    acquire(agents.get(2));
    agents.get(0).send(new FromAgent.Release(Cluster.GROUP, 1, 0));
    large.settle();

    assertThat(queue()).containsExactly(session(1), session(2));
    assertThat(cluster.leader().log.proposed).hasSize(1);
  }

  @Test
  void aReleaseWithoutAWaiterSharesTheRoundOfTheNextRequest() {
    agents.get(0).send(new FromAgent.Release(Cluster.GROUP, 1, 0));
    large.settle();
    assertThat(queue()).containsExactly(session(1));
    cluster.leader().log.proposed.clear();

    agents.get(1).send(new FromAgent.Release(Cluster.GROUP, 1, 0));
    large.settle();
    acquire(agents.get(2));

    assertThat(queue()).containsExactly(session(2));
    assertThat(cluster.leader().log.proposed).hasSize(1);
  }

  @Test
  void aClaimAtTheEndOfTheQueueWaitsOnlyBrieflyForARound() {
    acquire(agents.get(2));
    cluster.jump(5);
    large.settle();

    assertThat(queue()).containsExactly(session(0), session(1), session(2));
  }
}
