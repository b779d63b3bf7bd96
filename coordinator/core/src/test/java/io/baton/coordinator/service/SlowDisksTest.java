package io.baton.coordinator.service;

import static io.baton.coordinator.service.MemoryLog.peer;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.model.HistoryEvent;
import org.junit.jupiter.api.Test;

/** Tests that slow disks neither stop the lease clock nor depose the leader (rules 6 and 10). */
final class SlowDisksTest {
  private final Cluster cluster = new Cluster(3);
  private final MemoryLog log = cluster.leader().log;

  /** Runs syncs of one second. Each commits the rounds that were proposed before it began. */
  private void syncSlowly(int syncs, Agent... renewing) {
    cluster.quorum = false;
    for (int i = 0; i < syncs; i++) {
      int written = log.waiting.size();
      cluster.run(1_000, renewing);
      for (int round = 0; round < written; round++) {
        cluster.commitOne();
      }
    }
  }

  @Test
  void aLostHolderIsReplacedWithinTheTtlAndSixSyncs() {
    Agent holder = cluster.member("x");
    Agent standby = cluster.member("y");
    syncSlowly(10, holder, standby);
    syncSlowly(5, standby);
    assertThat(cluster.holder()).isEqualTo("x");
    syncSlowly(6, standby);
    assertThat(cluster.holder()).isEqualTo("y");
  }

  @Test
  void membersKeepTheirSessionsAndTheirLeaderEvenIfARoundTakesLongerThanTheTtl() {
    cluster.setTtl(1_000);
    cluster.run(6_000);
    Agent[] members = {cluster.member("x"), cluster.member("y")};
    syncSlowly(20, members);
    cluster.run(20_000, members);
    syncSlowly(10, members);
    assertThat(cluster.history(HistoryEvent.Type.SESSION_ENDED)).isEmpty();
    assertThat(cluster.holder()).isEqualTo("x");
    assertThat(log.transfers).isEmpty();
  }

  @Test
  void oneStallDoesNotLetTheClockRunDuringTheNext() {
    Agent holder = cluster.member("x");
    cluster.quorum = false;
    cluster.run(20_000, holder);
    for (int rounds = log.waiting.size(); rounds > 0; rounds--) {
      cluster.commitOne();
    }
    cluster.run(20_000);
    cluster.quorum = true;
    cluster.run(100);
    assertThat(cluster.proposed(LeaderCommand.Expire.class)).isZero();
  }

  @Test
  void aLeaderWhosePeersWereSlowTooGetsTimeToFollowThem() {
    stallAllDisksAndThenOnlyTheLeaders(1_000);
    cluster.run(1_200);
    assertThat(log.stepDowns).isEmpty();
    cluster.run(1_000);
    assertThat(log.stepDowns).isNotEmpty();
  }

  @Test
  void aLeaderWhoseDiskAloneRemainsStalledSoonStepsDown() {
    stallAllDisksAndThenOnlyTheLeaders(45_000);
    cluster.run(3_100);
    assertThat(log.stepDowns).isNotEmpty();
  }

  @Test
  void aLeaderGetsNoMoreTimeBecauseItsOwnDiskHasBeenSlow() {
    Agent holder = cluster.member("x");
    log.setLeaderStatus(0, peer("b", 99, 0), peer("c", 99, 0));
    syncSlowly(10, holder);
    log.stepDowns.clear();
    syncSlowly(2, holder);
    assertThat(log.stepDowns).isNotEmpty();
  }

  private void stallAllDisksAndThenOnlyTheLeaders(long millis) {
    cluster.member("x").keepAlive();
    log.setLeaderStatus(0, peer("b", 0, 0), peer("c", 0, 0));
    cluster.quorum = false;
    cluster.run(millis);
    log.setLeaderStatus(0, peer("b", 99, 0), peer("c", 99, 0));
  }
}
