package io.baton.agent.internal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveMember;
import io.baton.agent.internal.protocol.replica.InSyncSet;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.replica.ViewDetails;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaStatus;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the member "b", whose service starts as a ready replica. */
final class ReplicaTrackerTest {
  private static final long SECOND = 1_000_000_000;
  private static final ActiveMember PRIMARY = new ActiveMember(0, 3, "a", "a:1", Map.of(), true);
  private static final ReplicaStatus DETACHED = ReplicaStatus.replica("B", 10, false);
  private static final ReplicaStatus FOLLOWING = ReplicaStatus.replica("B", 10, true);
  private static final ReplicaStatus PROMOTED = ReplicaStatus.primary("B", 10, Map.of());

  private final ReplicaTracker tracker =
      new ReplicaTracker("b", false, Set.of(), SECOND, 2 * SECOND);
  private long now = -5 * SECOND;

  @BeforeEach
  void start() {
    assign(0, null);
    probe(DETACHED);
  }

  private void assign(long positionRequest, ActiveMember primary) {
    tracker.onView(
        new ReplicationView(
            false,
            positionRequest,
            InSyncSet.NONE,
            Map.of("b", "B"),
            Set.of(),
            0,
            primary,
            ViewDetails.NONE),
        now);
  }

  private void begin(Class<? extends ReplicaStep> step) {
    now += SECOND;
    assertThat(tracker.takeStep(now)).isInstanceOf(step);
  }

  private void probe(ReplicaStatus status) {
    begin(ReplicaStep.Probe.class);
    tracker.onProbed(ReplicaCondition.of(status), now);
  }

  private void follow(String error) {
    assign(0, PRIMARY);
    assertThat(tracker.takeFollow(now)).isEqualTo(new FollowCall(PRIMARY, false));
    assertThat(tracker.verdict().isHealthy()).isFalse();
    tracker.onFollowEnded(error, now);
  }

  private void promote() {
    tracker.beginPromotion(7, now);
    probe(DETACHED);
    begin(ReplicaStep.SetStandbys.class);
    tracker.onStepEnded(null, now);
    assertThat(tracker.phase()).isEqualTo(ReplicaPhase.PROMOTING);
    tracker.onPromoted(now);
    probe(PROMOTED);
    assertThat(tracker.phase()).isEqualTo(ReplicaPhase.PRIMARY);
  }

  @Test
  void aProbeThatBeganBeforeThePositionRequestIsNoResponse() {
    begin(ReplicaStep.Probe.class);
    assign(5, null);
    tracker.onProbed(ReplicaCondition.of(DETACHED), now);
    assertThat(tracker.update().report().positionRequest()).isZero();

    probe(DETACHED);
    assertThat(tracker.update().report().positionRequest()).isEqualTo(5);
  }

  @Test
  void aFollowCallEndsBeforeThePositionIsReported() {
    assign(0, PRIMARY);
    assertThat(tracker.takeFollow(now)).isEqualTo(new FollowCall(PRIMARY, false));
    assign(5, null);
    assertThat(tracker.isFollowObsolete()).isTrue();
    assertThat(tracker.takeStep(now)).isNull();

    tracker.onFollowEnded("interrupted", now);
    probe(DETACHED);
    assertThat(tracker.verdict().isHealthy()).isTrue();
    assertThat(tracker.update().report().sourceEpoch()).isZero();
  }

  @Test
  void theSourceEpochBelongsToTheCopyThatFollowed() {
    follow(null);
    probe(FOLLOWING);
    probe(DETACHED);
    assertThat(tracker.update().report().sourceEpoch()).isEqualTo(3);

    probe(ReplicaStatus.replica("wiped", 99, true));
    assertThat(tracker.update().report().sourceEpoch()).isZero();
    assertThat(tracker.takeFollow(now + 3 * SECOND)).isEqualTo(new FollowCall(PRIMARY, false));
  }

  @Test
  void aReplicaThatCannotReachItsPrimaryIsACandidateBetweenAttempts() {
    follow("timed out");
    probe(DETACHED);
    assertThat(tracker.verdict().isHealthy()).isTrue();
    assertThat(tracker.verdict().reason()).isEqualTo("cannot follow a: timed out");
  }

  @Test
  void aCopyThatWasReplacedAfterTheGrantIsNotPromoted() {
    tracker.beginPromotion(7, now);
    probe(ReplicaStatus.replica("wiped", 0, false));
    assertThat(tracker.phase()).isEqualTo(ReplicaPhase.FAILED);
  }

  @Test
  void aPrimaryMayRestartButNotBecomeAReplica() {
    promote();
    probe(ReplicaStatus.unavailable("restarting"));
    assertThat(tracker.phase()).isEqualTo(ReplicaPhase.PRIMARY);
    probe(DETACHED);
    assertThat(tracker.phase()).isEqualTo(ReplicaPhase.FAILED);
  }

  @Test
  void aPrimaryThatStaysStoppedFailsAfterTheRecoveryTimeout() {
    ReplicaStatus restarting = ReplicaStatus.unavailable("restarting");
    promote();
    probe(restarting);
    probe(PROMOTED);
    probe(restarting);
    probe(restarting);
    assertThat(tracker.phase()).isEqualTo(ReplicaPhase.PRIMARY);
    probe(restarting);
    assertThat(tracker.failure()).isEqualTo("the service did not recover in time: restarting");
  }

  @Test
  void aReplicaIsSynchronizingUntilTheProbeAfterItsFollowCall() {
    follow(null);
    assertThat(tracker.verdict().reason()).isEqualTo("synchronizing with a");
  }

  @Test
  void theFinalOffsetIsReadOnlyOnceTheServiceIsNoLongerAPrimary() {
    promote();
    tracker.beginDemotion(now);
    tracker.onDemoted(true, now);
    probe(PROMOTED);
    assertThat(tracker.update().report().finalEpoch()).isZero();

    begin(ReplicaStep.Demote.class);
    tracker.onStepEnded(null, now);
    probe(ReplicaStatus.stopped("B", 42));
    assertThat(tracker.update().report().finalOffset()).isEqualTo(42);
    assertThat(tracker.phase()).isEqualTo(ReplicaPhase.PASSIVE);
  }

  @Test
  void aForcedStopHasNoFinalOffset() {
    promote();
    tracker.beginDemotion(now);
    tracker.onDemoted(false, now);
    probe(DETACHED);
    assertThat(tracker.update().report().finalEpoch()).isZero();
  }

  @Test
  void aPrimaryIsUnhealthyAfterThreeFailedProbes() {
    promote();
    for (int i = 0; i < 3; i++) {
      assertThat(tracker.verdict().isHealthy()).isTrue();
      begin(ReplicaStep.Probe.class);
      tracker.onStepEnded("timed out", now);
    }
    assertThat(tracker.verdict().isUnhealthy()).isTrue();
  }

  @Test
  void aGroupWithTheWrongReplicationModeMakesTheMemberUnhealthy() {
    tracker.onView(null, now);
    assertThat(tracker.verdict().reason()).contains("needs the setting \"replication\"");
    tracker.onView(
        new ReplicationView(true, 0, InSyncSet.NONE, Map.of(), Set.of(), 0, null, ViewDetails.NONE),
        now);
    assertThat(tracker.verdict().reason()).contains("does not support");
    assertThat(tracker.verdict().isUnhealthy()).isTrue();
  }
}
