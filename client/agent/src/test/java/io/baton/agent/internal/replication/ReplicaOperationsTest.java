package io.baton.agent.internal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveMember;
import io.baton.agent.internal.protocol.replica.Availability;
import io.baton.agent.internal.protocol.replica.InSyncSet;
import io.baton.agent.internal.protocol.replica.ReplicaDetails;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.replica.ViewDetails;
import io.baton.agent.replication.ReplicaCondition;
import io.baton.agent.replication.ReplicaOperations.Kind;
import io.baton.agent.replication.ReplicaStatus;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the member "b", whose service supports every optional operation. */
final class ReplicaOperationsTest {
  private static final long SECOND = 1_000_000_000;
  private static final ActiveMember PRIMARY = new ActiveMember(0, 3, "a", "a:1", Map.of(), true);

  private final ReplicaTracker tracker =
      new ReplicaTracker("b", false, EnumSet.allOf(Kind.class), SECOND, 2 * SECOND);
  private long now;

  @BeforeEach
  void start() {
    assign(null, 0, 0, null);
    probe(ReplicaCondition.of(ReplicaStatus.replica("B", 10, false)));
  }

  private void assign(ActiveMember primary, long lineage, long detached, ViewDetails.Task task) {
    ViewDetails details =
        new ViewDetails(
            true, lineage, detached, detached, 1, 64, Map.of(), task, Availability.NONE);
    tracker.onView(
        new ReplicationView(
            false, 0, InSyncSet.NONE, Map.of("b", "B"), Set.of(), 0, primary, details),
        now);
  }

  private void step(Class<? extends ReplicaStep> kind, String error) {
    assertThat(tracker.takeStep(now)).isInstanceOf(kind);
    tracker.onStepEnded(error, now);
  }

  private void probe(ReplicaCondition condition) {
    now += SECOND;
    assertThat(tracker.takeStep(now)).isInstanceOf(ReplicaStep.Probe.class);
    tracker.onProbed(condition, now);
  }

  private void probeAt(long offset, boolean following) {
    probe(ReplicaCondition.of(ReplicaStatus.replica("B", offset, following)));
  }

  private ReplicaDetails reported() {
    return tracker.update().report().details();
  }

  private void follow() {
    assign(PRIMARY, 3, 0, null);
    step(ReplicaStep.Detach.class, null);
    probeAt(10, false);
    assertThat(tracker.takeFollow(now)).as("before the offset is committed").isNull();
    assign(PRIMARY, 3, reported().detachedForEpoch(), null);
    assertThat(tracker.takeFollow(now)).isEqualTo(new FollowCall(PRIMARY, false));
    tracker.onFollowEnded(null, now);
    probeAt(10, true);
  }

  @Test
  void aHolderIsPromotedOnlyAfterItHasStoppedReceivingAndCommittedItsOffset() {
    tracker.beginPromotion(7, now);
    step(ReplicaStep.Detach.class, null);
    assertThat(reported().detachedForEpoch()).as("with the earlier offset").isZero();
    probeAt(15, false);
    step(ReplicaStep.SetStandbys.class, null);

    assertThat(tracker.update().report().offset()).isEqualTo(15);
    assertThat(reported().detachedForEpoch()).isEqualTo(7);
    assertThat(tracker.phase()).isEqualTo(ReplicaPhase.PREPARING);
    assign(null, 7, 7, null);
    assertThat(tracker.phase()).isEqualTo(ReplicaPhase.PROMOTING);
  }

  @Test
  void aReplicaThatFailsToDetachFollowsOnlyOnceTheCoordinatorsKnowItsNewSource() {
    assign(PRIMARY, 3, 0, null);
    step(ReplicaStep.Detach.class, "refused");
    probeAt(10, false);

    assertThat(reported().nextSourceEpoch()).isEqualTo(3);
    assertThat(tracker.takeFollow(now)).isNull();
    assign(PRIMARY, 3, 3, null);
    assertThat(tracker.takeFollow(now)).isEqualTo(new FollowCall(PRIMARY, false));
  }

  @Test
  void aReplicaDetachesEarlyButFollowsOnlyAPrimaryThatHasStarted() {
    ActiveMember starting = new ActiveMember(0, 3, "a", "a:1", Map.of(), false);
    assign(starting, 3, 0, null);
    step(ReplicaStep.Detach.class, null);
    probeAt(10, false);
    assign(starting, 3, 3, null);
    assertThat(tracker.takeFollow(now)).isNull();

    assign(PRIMARY, 3, 3, null);
    assertThat(tracker.takeFollow(now)).isEqualTo(new FollowCall(PRIMARY, false));
  }

  @Test
  void aHolderThatCannotStopReceivingGivesUp() {
    tracker.beginPromotion(7, now);
    step(ReplicaStep.Detach.class, "frozen");

    assertThat(tracker.phase()).isEqualTo(ReplicaPhase.FAILED);
    assertThat(tracker.failure()).contains("frozen");
  }

  @Test
  void aRestartRunsOnceAndEndsWithAProbeOfItsResult() {
    follow();
    assign(PRIMARY, 3, 3, new ViewDetails.Task(Kind.RESTART, 9));
    assertThat(tracker.takeStep(now)).isInstanceOf(ReplicaStep.Restart.class);
    assertThat(tracker.verdict().isHealthy()).isFalse();
    assertThat(tracker.update().report().dataId()).isEmpty();
    tracker.onStepEnded("port in use", now);
    assertThat(reported().endedTask()).isZero();

    probeAt(10, false);

    assertThat(reported().endedTask()).isEqualTo(9);
    assertThat(reported().taskError()).isEqualTo("port in use");
    assertThat(tracker.takeStep(now)).isNull();
    assertThat(tracker.takeFollow(now)).isEqualTo(new FollowCall(PRIMARY, false));
  }

  @Test
  void aReplicaThatFollowsIsClonedOnRequest() {
    follow();
    assign(PRIMARY, 3, 3, new ViewDetails.Task(Kind.RECLONE, 9));

    assertThat(tracker.takeFollow(now)).isEqualTo(new FollowCall(PRIMARY, true));
  }

  @Test
  void aPendingCloneFailsIfTheMemberBecomesThePrimary() {
    tracker.beginPromotion(7, now);
    assign(null, 0, 0, new ViewDetails.Task(Kind.RECLONE, 9));
    step(ReplicaStep.Detach.class, null);
    probeAt(10, false);

    assertThat(reported().taskError()).contains("has become the primary");
  }

  @Test
  void aReplayThatStaysBehindIsReportedUntilItCatchesUp() {
    follow();
    for (int seconds = 0; seconds <= 6; seconds++) {
      assertThat(reported().replayProblem()).isEmpty();
      probe(ReplicaCondition.of(ReplicaStatus.replica("B", 100, true)).withApplied(20 + seconds));
    }
    assertThat(reported().replayProblem()).contains("behind its log");

    probe(ReplicaCondition.of(ReplicaStatus.replica("B", 100, true)).withApplied(100));
    assertThat(reported().replayProblem()).isEmpty();
  }
}
