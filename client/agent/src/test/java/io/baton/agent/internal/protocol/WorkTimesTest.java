package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.GROUP;
import static io.baton.agent.internal.protocol.CoreScript.hold;
import static io.baton.agent.internal.protocol.CoreScript.requested;
import static io.baton.agent.internal.protocol.time.NanoTimes.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Readiness;
import io.baton.agent.internal.grpc.OutboundCodec;
import io.baton.agent.internal.protocol.health.CheckResults;
import io.baton.agent.internal.protocol.health.WorkTimes;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The times in a member's reports. The script's clock begins at 1000 ms. */
class WorkTimesTest {
  private static final Condition HANG = new Condition(Source.WORK, Kind.HUNG, "stalled");

  private final CoreScript script = new CoreScript().joined();

  @Test
  void aHandoverIsBoundedByTheRequestAndTheEndOfTheWork() {
    workUntil3000();
    script.receive(script.assignment(requested(30)));
    script.advanceRenewing(3_000);
    assertThat(times()).isEqualTo("30 started at 1000");

    script.onPassiveReturns(30);

    assertThat(script.lastReport().stopped()).hasSize(1);
    assertThat(times()).isEqualTo("30 started at 1000; 30 stopped from 3000 to 6000");
  }

  @Test
  void aWithdrawnReleaseIsNoStop() {
    workUntil3000();
    script.tasks.add(30L);
    script.receive(script.assignment(requested(30)));
    script.receive(script.assignment(hold(30)));
    script.tasks.clear();
    script.advanceRenewing(2_000);

    handOver();

    assertThat(times()).endsWith("30 stopped from 5000 to 5000");
  }

  @Test
  void workThatNeverStartedDoesNotStop() {
    script.receive(script.assignment(hold(30)));
    script.onActiveReturns(30, "it threw");
    script.onPassiveReturns(30);

    assertThat(script.lastReport().times()).isNull();
  }

  @Test
  void aStopAtTheDeadlineIsReportedInTheNextSession() {
    workUntil3000();
    long deadline = script.lease(30).expiryTime() / MILLI;
    script.advance(deadline - script.millis());
    script.onPassiveReturns(30);
    script.advance(20_000);

    rejoin();

    assertThat(times()).endsWith("30 stopped from " + deadline + " to " + deadline);
  }

  @Test
  void aStopThatEndsAfterTheRejoinIsReported() {
    workUntil3000();
    script.receive(script.endedAssignment(io.baton.agent.Cause.LOST));
    script.advance(500);
    script.joinRevision = ++script.revision;
    script.acceptJoin();
    script.receive(script.assignment());

    script.onPassiveReturns(30);

    assertThat(times()).endsWith("30 stopped from 3000 to 3500");
  }

  @Test
  void pausedWorkLastRanBeforeThePause() {
    workUntil3000();

    pauseAndStop(() -> script.advanceWithoutTick(20_000));

    assertThat(times()).endsWith("30 stopped from 3000 to 23000");
  }

  @Test
  void pausedTasksHadStoppedByTheirDeadline() {
    script.gated = true;
    workUntil3000();
    long deadline = script.lease(30).expiryTime() / MILLI;

    pauseAndStop(() -> script.suspend(20_000));

    assertThat(times()).endsWith("30 stopped from 3000 to " + deadline);
  }

  @Test
  void aPauseThatTheClockHasMissedLeavesTheLastWorkUnknown() {
    workUntil3000();

    pauseAndStop(() -> {
      script.suspendUnmeasured();
      script.core.tick(script.now());
      script.advance(1_000);
    });

    assertThat(times()).endsWith("30 stopped from unknown to 4000");
  }

  @Test
  void aPauseThatTheLeaseHasSurvivedDoesNotCountForALaterStop() {
    workUntil3000();
    script.advanceWithoutTick(3_000);
    script.advanceRenewing(2_000);

    handOver();

    assertThat(times()).endsWith("30 stopped from 8000 to 8000");
  }

  @Test
  void aRestartInPlaceEndsWhenTheWorkIsUpAndNotWhenItHasSettled() {
    workUntil3000();
    script.core.requireSettling(script.now(), GROUP, 5_000 * MILLI, false);

    script.core.onRestart(script.now(), GROUP, "exit 1");
    assertThat(times()).isEqualTo("30 started at 1000; 30 stopped from 3000 to 3000");
    script.advanceRenewing(1_000);
    script.core.onRelaunched(script.now(), GROUP);
    script.advanceRenewing(5_000);

    assertThat(script.lastReport().health().conditions()).isEmpty();
    assertThat(times()).isEqualTo("30 started at 4000; 30 stopped from 3000 to 3000");
  }

  @Test
  void aCrashThatWasNoticedLateCountsFromTheLastEvidence() {
    workUntil3000();

    script.core.onLastWorked(script.now(), GROUP, 30, 2_000 * MILLI);
    script.core.onRestart(script.now(), GROUP, "the unit has failed");

    assertThat(times()).endsWith("30 stopped from 2000 to 3000");
  }

  @Test
  void aHangCountsFromTheLastSignUntilTheWorkGoesOn() {
    workUntil3000();

    script.core.setConditions(script.now(), GROUP, "hang", List.of(HANG), 1_500 * MILLI);
    assertThat(times()).isEqualTo("30 started at 1000; 30 stopped from 1500 to 3000");
    script.advanceRenewing(1_000);
    script.core.setConditions(script.now(), GROUP, "hang", List.of());

    assertThat(times()).isEqualTo("30 started at 4000; 30 stopped from 1500 to 3000");
  }

  @Test
  void theEndOfAHungLeaseIsNoSecondStop() {
    workUntil3000();
    script.core.setConditions(script.now(), GROUP, "hang", List.of(HANG));
    script.advanceRenewing(1_000);

    handOver();

    assertThat(times()).endsWith("30 stopped from unknown to 3000");
  }

  @Test
  void aFailingCheckCountsFromItsLastPassOnlyOnceItCostsTheLease() {
    workUntil3000();
    Condition failing = new Condition(Source.CHECK, Kind.FAILING, "check db: failed");

    script.core.setChecks(
        script.now(), GROUP, new CheckResults(failing, "", false, true, 1_500 * MILLI));
    assertThat(times()).isEqualTo("30 started at 1000");
    script.advanceRenewing(1_000);
    handOver();

    assertThat(times()).endsWith("30 stopped from 1500 to 4000");
  }

  @Test
  void workMayHaveRunSinceTheLastCheckThatFailedDuringItsStart() {
    Condition starting = new Condition(Source.PART_OF_WORK, Kind.STARTING, "not passed yet");
    CheckResults waiting = new CheckResults(starting, "", true, false, WorkTimes.UNKNOWN);
    script.core.setChecks(script.now(), GROUP, waiting);
    script.receive(script.assignment(hold(0, 30)));
    script.onActiveReturns(30, null);
    script.advanceRenewing(1_000);
    script.core.setChecks(script.now(), GROUP, waiting);
    script.advanceRenewing(2_000);

    script.core.setChecks(script.now(), GROUP, new CheckResults(null, "", true, true, 0));

    assertThat(script.lastReport().times().uncertainNanos()).isEqualTo(2_000 * MILLI);
  }

  @Test
  void workMayHaveRunWhileItsCallbackHadNotReturned() {
    script.receive(script.assignment(hold(30)));
    script.advanceRenewing(3_000);

    script.onActiveReturns(30, null);

    assertThat(script.lastReport().times().uncertainNanos()).isEqualTo(3_000 * MILLI);
  }

  @Test
  void aServiceThatDeclaresItselfUnhealthyCannotTellWhenItLastWorked() {
    workUntil3000();
    script.core.setReadiness(script.now(), GROUP, Readiness.UNHEALTHY, "no database");

    handOver();

    assertThat(OutboundCodec.encode(script.lastReport()).getReport().getWorkTimes())
        .isEqualTo(
            io.baton.proto.v1.WorkTimes.newBuilder()
                .setStopEpoch(30)
                .setStartEpoch(30)
                .setStartedAgeMillis(2_000)
                .build());
  }

  @Test
  void onlyTheLastPartOfASplitReportHasTheTimes() {
    CoreScript sharded = CoreScript.batched().joined();
    sharded.receive(
        sharded.assignment(
            IntStream.range(0, 1_500)
                .mapToObj(slot -> hold(slot, 30 + slot))
                .toArray(InboundMessage.AssignedLease[]::new)));
    sharded.sent.clear();

    sharded.onActiveReturns(30, null);
    sharded.ackUntilAllSent();

    assertThat(sharded.sent(OutboundMessage.Report.class))
        .extracting(report -> report.times() != null)
        .containsExactly(false, true);
  }

  private void workUntil3000() {
    script.activate(30);
    script.advanceRenewing(2_000);
  }

  private void handOver() {
    script.receive(script.assignment(requested(30)));
    script.onPassiveReturns(30);
  }

  private void pauseAndStop(Runnable pause) {
    pause.run();
    script.core.tick(script.now());
    script.onPassiveReturns(30);
    script.advance(2_000);
    rejoin();
  }

  private void rejoin() {
    script.welcome();
    script.advance(400);
    script.joinRevision = ++script.revision;
    script.acceptJoin();
    script.receive(script.assignment());
  }

  private String times() {
    WorkTimes times = script.lastReport().times();
    String start = times.startEpoch() + " started at " + times.startedAt() / MILLI;
    WorkTimes.Stop stop = times.stop();
    if (stop == null) {
      return start;
    }
    Object from =
        stop.lastWorkedAt() == WorkTimes.UNKNOWN ? "unknown" : stop.lastWorkedAt() / MILLI;
    return "%s; %d stopped from %s to %d"
        .formatted(start, stop.epoch(), from, stop.stoppedAt() / MILLI);
  }
}
