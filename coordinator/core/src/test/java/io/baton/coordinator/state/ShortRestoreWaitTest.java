package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the wait after a restore for which an operator has vouched that the old cluster is down.
 */
final class ShortRestoreWaitTest {
  private StateFixture cluster = new StateFixture();

  ShortRestoreWaitTest() {
    cluster.accept(new ClusterCommand.Found("c", 60_000, 5_000, List.of()));
  }

  @Test
  void aGroupWaitsForItsOwnTtlAndNotForThatOfAnother() {
    cluster.create("orders", GroupSpec.DEFAULT.withTtlMillis(10_000));
    cluster.create("slow", GroupSpec.DEFAULT.withTtlMillis(50_000));
    restore();

    assertFirstGrantAfter(10_100);
  }

  @Test
  void theLockDelayIsAdded() {
    cluster.create(
        "orders",
        SpecWords.spec(
            new ScenarioWords("lock-delay=3000"), GroupSpec.DEFAULT.withTtlMillis(10_000)));
    restore();

    assertFirstGrantAfter(13_130);
  }

  @Test
  void aTtlThatWasJustLoweredStillCounts() {
    cluster.create("orders", GroupSpec.DEFAULT.withTtlMillis(30_000));
    cluster.member("survivor");
    cluster.changeTtl("orders", 5_000);
    restore();

    assertFirstGrantAfter(30_300);
  }

  @Test
  void aGroupThatIsNotInTheBackupWaitsForTheMaximumTtl() {
    restore();
    cluster.create("orders");

    assertFirstGrantAfter(60_600);
  }

  @Test
  void theOperatorIsRecordedInTheRetainedHistory() {
    restore();

    HistoryEvent event = cluster.event(HistoryEvent.Type.RESTORE_WAIT_SHORTENED);
    assertThat(event.details()).containsEntry("operator", "ann@b1");
    assertThat(cluster.last().lasting()).contains(event);
  }

  private void restore() {
    cluster = new StateFixture(StateRestorer.seed(cluster.state(), cluster.nextMillis(), 0));
    cluster.accept(new ClusterCommand.Restore("c", 1_800_000_000, List.of(), "ann@b1"));
  }

  private void assertFirstGrantAfter(long millis) {
    long session = cluster.member("a");
    endDelaysUpTo(millis - 1);
    var _ = cluster.send(new OperatorCommand.Failover("orders", 0, "a", true, false));
    assertThat(cluster.holder("orders")).isEmpty();
    assertThat(tryLock(session, 1)).isFalse();

    endDelaysUpTo(millis);

    assertThat(cluster.holder("orders")).isEqualTo("a");
    assertThat(tryLock(session, 2)).isTrue();
  }

  private boolean tryLock(long session, long number) {
    long joined = cluster.membership(session, "orders").joinRevision();
    var _ =
        cluster.send(
            new LockCommand.Acquire(session, "orders", joined, number, "report", 1, 0, false, 0));
    return !cluster.state().locks().claims().isEmpty();
  }

  private void endDelaysUpTo(long millis) {
    for (PendingDelay delay : List.copyOf(cluster.state().pendingDelays())) {
      if (delay.millis() <= millis) {
        cluster.accept(
            new LeaderCommand.WaitOver(
                delay.group(), delay.kind(), delay.number(), delay.revision()));
      }
    }
  }
}
