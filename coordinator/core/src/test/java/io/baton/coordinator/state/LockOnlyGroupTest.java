package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.MemberReadiness;
import org.junit.jupiter.api.Test;

/** Tests a group whose members join only to run a command under a lock. */
final class LockOnlyGroupTest {
  private final StateFixture cluster = StateFixture.withGroup();
  private final long session = cluster.open("a");
  private final long joined =
      cluster.join(JoinBuilder.of(session, "orders", "a").withReadiness(MemberReadiness.SYNCING));

  @Test
  void theGroupNeedsNoActiveMemberEvenAfterItsLastLockIsGone() {
    assertThat(cluster.state().isJobsOnly(cluster.group("orders"))).isFalse();
    cluster.accept(new LockCommand.Acquire(session, "orders", joined, 1, "backup", 1, 0, false, 0));
    cluster.accept(new LockCommand.Release(session, "orders", 1, 0));
    cluster.accept(new AgentCommand.CloseSession(session));
    assertThat(cluster.state().isJobsOnly(cluster.group("orders"))).isTrue();
    cluster.member("service");
    assertThat(cluster.state().isJobsOnly(cluster.group("orders"))).isFalse();
  }
}
