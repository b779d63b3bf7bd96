package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.expiry.LeaseTiming;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HandoverRecord;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests the leader's timed tasks with a cluster of coordinators and fake agents: idle rounds,
 * session expiry, TTL reductions, leader changes and forced releases. The test names give the
 * number of the protocol rule that they cover.
 */
final class LeaderTasksTest {
  private final Cluster cluster = new Cluster(3);
  private final MemoryCoordinator first = cluster.servers.get(0);
  private final MemoryCoordinator second = cluster.servers.get(1);

  private boolean isMember(String member) {
    Group group = cluster.leader().state().group(Cluster.GROUP);
    return group != null && group.member(member) != null;
  }

  // ------------------------------------------------------------------ idle rounds (rule 3)

  @Test
  void rule3_whileASessionExistsEveryQuarterOfTheTtlHasARound() {
    Agent agent = cluster.agent("x");
    int before = first.log.proposed.size();
    cluster.run(4_000);
    assertThat(first.log.proposed.size() - before).isEqualTo(3);
    agent.connection.received(new FromAgent.Close());
    cluster.commit();
    before = first.log.proposed.size();
    cluster.run(4_000);
    assertThat(first.log.proposed).as("no rounds without a session").hasSize(before);
  }

  @Test
  void rule3_aPendingTtlReductionAlsoCausesIdleRounds() {
    cluster.setTtl(2_000);
    int before = first.log.proposed.size();
    cluster.run(1_000);
    assertThat(first.log.proposed.size() - before).isEqualTo(2);
  }

  @Test
  void rule3_aFollowerProposesNothing() {
    cluster.agent("x");
    cluster.run(4_000);
    assertThat(second.log.proposed).isEmpty();
  }

  // ------------------------------------------------------------------ expiry (rules 6 and 7)

  @Test
  void rule7_aMemberThatRenewsIsNeverExpired() {
    Agent agent = cluster.member("m");
    cluster.run(30_000, agent);
    assertThat(cluster.holder()).isEqualTo("m");
    assertThat(cluster.proposed(LeaderCommand.Expire.class)).isZero();
  }

  @Test
  void rule7_aSilentMemberIsExpiredAfterTtlPlusDriftAndItsLeaseMovesInTheSameRound() {
    cluster.member("m1");
    Agent other = cluster.member("m2");
    cluster.run(5_040, other);
    assertThat(cluster.holder()).isEqualTo("m1");
    cluster.run(60, other);
    assertThat(cluster.holder()).isEqualTo("m2");
    assertThat(isMember("m1")).isFalse();
  }

  @Test
  void rule7_theHandoverRecordShowsHowLongTheSessionWasSilent() {
    Agent silent = cluster.member("m1");
    silent.started(cluster.requireLease().epoch());
    cluster.commit();
    Agent other = cluster.member("m2");
    cluster.run(5_100, other);
    other.started(cluster.requireLease().epoch());
    cluster.commit();

    HandoverRecord record =
        Objects.requireNonNull(cluster.history(HistoryEvent.Type.LEASE_STARTED).get(1).handover());
    assertThat(record.from()).isEqualTo("m1");
    assertThat(record.cause()).isEqualTo(ChangeCause.SESSION_EXPIRED);
    assertThat(record.silentMillis()).isBetween(5_050L, 5_100L);
  }

  @Test
  void rule7_aSessionWithoutMembershipsUsesTheDefaultTtl() {
    Agent agent = cluster.agent("x");
    cluster.run(5_040);
    assertThat(first.state().sessions()).hasSize(1);
    cluster.run(60);
    assertThat(first.state().sessions()).isEmpty();
    assertThat(agent.stream.last(ToAgent.SessionGone.class).session()).isEqualTo(agent.session());
  }

  @Test
  void rule7_anExpiryIsProposedOnceAndVoidedByARenewalAheadOfItInTheLog() {
    Agent agent = cluster.member("m");
    cluster.run(5_000);
    cluster.quorum = false;
    agent.keepAlive();
    cluster.run(200);
    assertThat(cluster.proposed(LeaderCommand.Expire.class)).isEqualTo(1);
    cluster.quorum = true;
    cluster.commit();
    assertThat(cluster.holder()).isEqualTo("m");
  }

  @Test
  void rule7_anExpiryWhoseProposalFailedIsProposedAgain() {
    cluster.member("m");
    cluster.run(5_000);
    cluster.quorum = false;
    cluster.run(200);
    first.log.waiting.forEach(r -> first.node.proposalFailed(r.id()));
    first.log.waiting.clear();
    cluster.quorum = true;
    cluster.run(200);
    assertThat(cluster.holder()).isEmpty();
  }

  @Test
  void rule6_aPausedLeaderExpiresNoSessionWhenItResumes() {
    Agent agent = cluster.member("m");
    cluster.run(1_000, agent);
    cluster.jump(60_000);
    cluster.commit();
    cluster.run(4_000, agent);
    assertThat(cluster.holder()).isEqualTo("m");
    assertThat(cluster.proposed(LeaderCommand.Expire.class)).isZero();
  }

  @Test
  void rule6_timeWithoutAQuorumDoesNotCountTowardsExpiry() {
    Agent agent = cluster.member("m");
    cluster.run(1_000, agent);
    cluster.quorum = false;
    cluster.run(20_000);
    assertThat(cluster.proposed(LeaderCommand.Expire.class)).isZero();
    cluster.quorum = true;
    cluster.run(3_500);
    assertThat(cluster.holder()).isEqualTo("m");
    cluster.run(2_000);
    assertThat(cluster.holder()).isEmpty();
  }

  @Test
  void rule6_aFollowersLeaseClockKeepsRunningDuringAnElection() {
    cluster.member("m");
    cluster.run(1_000);
    cluster.quorum = false;
    cluster.run(4_200);
    cluster.quorum = true;
    cluster.elect(second);
    cluster.run(2_450);
    assertThat(cluster.holder()).as("within the new leader's reconnect grace").isEqualTo("m");
    cluster.run(150);
    assertThat(cluster.holder()).isEmpty();
  }

  // ------------------------------------------------------------------ TTL reductions (rule 8)

  @Test
  void rule8_afterATtlReductionNothingExpiresBeforeTheOldTtlHasPassed() {
    cluster.member("m");
    cluster.setTtl(1_000);
    cluster.run(5_000);
    assertThat(cluster.holder()).isEqualTo("m");
    cluster.run(200);
    assertThat(cluster.holder()).isEmpty();
  }

  @Test
  void rule8_theOldTtlCountsFromTheReductionNotFromTheRenewal() {
    Agent agent = cluster.member("m");
    cluster.run(3_000, agent);
    cluster.setTtl(1_000);
    cluster.run(4_900, agent);
    cluster.run(150);
    assertThat(cluster.holder()).isEqualTo("m");
  }

  @Test
  void rule8_overlappingTtlReductionsSettleIndependently() {
    Agent agent = cluster.member("m");
    cluster.setTtl(2_000);
    cluster.run(4_000, agent);
    cluster.setTtl(1_000);
    cluster.run(2_000);
    assertThat(cluster.holder()).isEqualTo("m");
    assertThat(cluster.history(HistoryEvent.Type.TTL_SETTLED)).hasSize(1);
    cluster.run(100);
    assertThat(cluster.holder()).isEmpty();
    assertThat(cluster.history(HistoryEvent.Type.TTL_SETTLED)).hasSize(2);
  }

  @Test
  void rule8_theLongestOfSeveralOldTtlsApplies() {
    cluster.member("m");
    cluster.setTtl(2_000);
    cluster.setTtl(1_000);
    cluster.run(5_000);
    assertThat(cluster.holder()).isEqualTo("m");
    cluster.run(200);
    assertThat(cluster.holder()).isEmpty();
  }

  @Test
  void rule8_anOldTtlThatHasPassedIsSettledAndForgotten() {
    Agent agent = cluster.member("m");
    cluster.setTtl(1_000);
    cluster.run(5_000, agent);
    assertThat(cluster.history(HistoryEvent.Type.TTL_SETTLED)).isEmpty();
    cluster.run(200, agent);
    assertThat(cluster.history(HistoryEvent.Type.TTL_SETTLED)).hasSize(1);
    first.restart();
    cluster.elect(first);
    cluster.run(1_200);
    assertThat(cluster.holder()).as("a restart does not bring the old TTL back").isEmpty();
  }

  @Test
  void rule8_noReleaseIsForcedBeforeTheOldTtlHasPassed() {
    Agent agent = cluster.member("m");
    Agent other = cluster.member("n");
    cluster.setTtl(1_000);
    agent.lapsed(cluster.requireLease().epoch());
    cluster.commit();
    cluster.run(5_000, agent, other);
    assertThat(cluster.holder()).isEqualTo("m");
    cluster.run(200, agent, other);
    assertThat(cluster.holder()).isEqualTo("n");
  }

  @Test
  void rule8_anAcknowledgementGrantsTheTtlOfItsOwnRound() {
    Agent agent = cluster.member("m");
    cluster.quorum = false;
    agent.keepAlive();
    first.submit(
        new GroupCommand.UpdateGroup(Cluster.GROUP, GroupSpec.DEFAULT.withTtlMillis(1_000), 0));
    cluster.quorum = true;
    cluster.run(100);
    assertThat(agent.stream.last(ToAgent.Ack.class).covered())
        .extracting(ToAgent.Coverage::ttlMillis)
        .containsExactly(1_000L);
  }

  // ------------------------------------------------------------------ new leaders (rule 9)

  @Test
  void rule9_aNewLeaderGivesAgentsTimeToReconnect() {
    Agent agent = cluster.member("m");
    cluster.run(1_000, agent);
    cluster.quorum = false;
    cluster.run(4_900);
    cluster.quorum = true;
    cluster.elect(second);
    cluster.run(2_000);
    assertThat(cluster.holder()).isEqualTo("m");
    agent.connect(second);
    cluster.run(4_000, agent);
    assertThat(cluster.holder()).isEqualTo("m");
  }

  @Test
  void rule9_aHolderThatWasAlreadySilentGainsNoSecondTtl() {
    cluster.member("m");
    cluster.run(4_000);
    cluster.elect(second);
    cluster.run(2_400);
    assertThat(cluster.holder()).isEqualTo("m");
    cluster.run(200);
    assertThat(cluster.holder()).isEmpty();
  }

  /** The TTL is 5 s, and the grace period 2.5 s. */
  @Test
  void rule9_changesOfTheLeaderAddAtMostThreeGracePeriods() {
    cluster.member("m");
    for (int seconds = 0; seconds < 12; seconds++) {
      cluster.elect(cluster.leader() == first ? second : first);
      cluster.run(1_000);
    }
    assertThat(cluster.holder()).isEqualTo("m");
    for (int seconds = 0; seconds < 2; seconds++) {
      cluster.elect(cluster.leader() == first ? second : first);
      cluster.run(1_000);
    }
    assertThat(cluster.holder()).isEmpty();
  }

  @Test
  void rule9_aLongOutageSpendsNoGracePeriod() {
    cluster.member("m");
    cluster.quorum = false;
    cluster.run(60_000);
    cluster.quorum = true;
    cluster.elect(second);
    cluster.run(2_000);
    assertThat(cluster.holder()).isEqualTo("m");
  }

  @Test
  void rule9_theRenewalDeadlineAppliesIfItIsLaterThanTheGrace() {
    Agent agent = cluster.member("m");
    cluster.run(1_000, agent);
    cluster.elect(second);
    cluster.run(4_400);
    assertThat(cluster.holder()).isEqualTo("m");
    cluster.run(700);
    assertThat(cluster.holder()).isEmpty();
  }

  @Test
  void rule9_inALargeClusterOnlySessionsWithoutLeasesGetTheReconnectWindow() {
    cluster.member("holder");
    for (int i = 0; i < 599; i++) {
      cluster.agent("idle" + i);
    }
    assertThat(LeaseTiming.reconnectWindowMillis(first.state())).isEqualTo(4_000);
    cluster.run(1_000);

    cluster.elect(second);
    cluster.run(7_500);
    assertThat(isMember("holder")).isFalse();
    assertThat(cluster.proposed(LeaderCommand.ExpireSession.class)).isZero();
    cluster.run(3_000);
    assertThat(cluster.proposed(LeaderCommand.ExpireSession.class)).isPositive();
  }

  @Test
  void rule9_aRestartedLeaderWaitsAFullTtl() {
    cluster.member("m");
    cluster.run(4_000);
    second.restart();
    cluster.elect(second);
    cluster.run(5_000);
    assertThat(cluster.holder()).isEqualTo("m");
    cluster.run(100);
    assertThat(cluster.holder()).isEmpty();
  }

  // ------------------------------------------------------------------ handovers (rules 16 and 17)

  @Test
  void rule16_aRevokedLeaseMovesAtOnceWhenItsHolderHasStopped() {
    Agent old = cluster.member("m");
    Agent next = cluster.member("n");
    cluster.accept(new OperatorCommand.Switchover(Cluster.GROUP, 0, "", "n", 0));
    assertThat(cluster.holder()).isEqualTo("m");
    old.stopped(cluster.requireLease().epoch());
    cluster.commit();
    assertThat(cluster.holder()).isEqualTo("n");
    assertThat(next.stream.last(ToAgent.Assignment.class).leases())
        .extracting(ToAgent.LeaseInstruction::revokedRevision)
        .containsExactly(0L);
  }

  @Test
  void rule16_aRevokedLeaseIsForcedFreeOnlyAfterTtlPlusDrift() {
    Agent old = cluster.member("m");
    Agent next = cluster.member("n");
    cluster.run(2_000, old, next);
    cluster.accept(new OperatorCommand.Switchover(Cluster.GROUP, 0, "", "n", 0));
    cluster.run(5_040, old, next);
    assertThat(cluster.holder()).as("the holder renews, but does not stop").isEqualTo("m");
    cluster.run(60, old, next);
    assertThat(cluster.holder()).isEqualTo("n");
    assertThat(isMember("m")).isTrue();
  }

  @Test
  void rule16_forceFreeCarriesTheEpochAndTheRevocationRevision() {
    Agent old = cluster.member("m");
    Agent next = cluster.member("n");
    cluster.accept(new OperatorCommand.Switchover(Cluster.GROUP, 0, "", "n", 0));
    long epoch = cluster.requireLease().epoch();
    long revoked = cluster.history(HistoryEvent.Type.LEASE_REVOKED).get(0).revision();
    cluster.run(5_100, old, next);
    assertThat(
            first.log.proposed.stream()
                .flatMap(r -> r.requests().stream())
                .map(r -> r.command())
                .filter(LeaderCommand.ForceFree.class::isInstance))
        .singleElement()
        .satisfies(c -> {
          LeaderCommand.ForceFree force = (LeaderCommand.ForceFree) c;
          assertThat(force.epoch()).isEqualTo(epoch);
          assertThat(force.revokedRevision()).isEqualTo(revoked);
        });
  }

  @Test
  void rule17_theNextLeaderFinishesAnUnfinishedHandover() {
    Agent old = cluster.member("m");
    Agent next = cluster.member("n");
    cluster.accept(new OperatorCommand.Switchover(Cluster.GROUP, 0, "", "n", 0));
    cluster.run(2_000, old, next);
    cluster.elect(second);
    old.connect(second);
    next.connect(second);
    cluster.run(3_000, old, next);
    assertThat(cluster.holder()).isEqualTo("m");
    cluster.run(100, old, next);
    assertThat(cluster.holder())
        .as("the new leader counts from when it applied the revocation")
        .isEqualTo("n");
  }

  @Test
  void rule17_aPromotionThatFailedFreesTheSlotForTheNextCandidate() {
    Agent old = cluster.member("m");
    Agent next = cluster.member("n");
    long epoch = cluster.requireLease().epoch();
    old.lapsed(epoch);
    old.stopped(epoch);
    cluster.run(50, old, next);
    assertThat(cluster.holder()).isEqualTo("n");
  }

  @Test
  void rule17_aDeletedGroupsNameIsFreeOnceItsLeaseHasEnded() {
    Agent old = cluster.member("m");
    cluster.accept(new GroupCommand.DeleteGroup(Cluster.GROUP, 0));
    assertThat(old.stream.last(ToAgent.Assignment.class).endedCause()).isNotNull();
    cluster.run(5_040, old);
    assertThat(first.state().groups()).containsKey(Cluster.GROUP);
    cluster.run(60, old);
    assertThat(first.state().groups()).isEmpty();
  }
}
