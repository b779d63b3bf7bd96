package io.baton.cli;

import static io.baton.cli.ReleaseSamples.forcedEnd;
import static io.baton.cli.ReleaseSamples.ofHolder;
import static io.baton.cli.ReleaseSamples.releasing;
import static io.baton.proto.v1.OnDemoteDeadline.ON_DEMOTE_DEADLINE_ABORT;
import static io.baton.proto.v1.OnDemoteDeadline.ON_DEMOTE_DEADLINE_FORCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.operator.Operator;
import io.baton.operator.Switchover;
import io.baton.operator.internal.Deadline;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.ForceHandoverResponse;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MoveOutcome;
import io.baton.proto.v1.MovePhase;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code baton switchover} with a holder that first finishes its work. */
@Timeout(30)
@Tag(Tier.SLOW)
final class SwitchoverReleaseTest {
  private static final SwitchoverResponse ACCEPTED =
      SwitchoverResponse.newBuilder().setRevision(50).setFrom("sched-a").setEpoch(42).build();
  private static final Event REQUESTED =
      ofHolder(50, "LEASE_RELEASE_REQUESTED", Cause.CAUSE_SWITCHOVER, 0);
  private static final Event CLEAN_END =
      ofHolder(52, "LEASE_ENDED", Cause.CAUSE_STOPPED, 9_000, "stop", "clean");
  private static final Event GRANTED =
      Samples.event(53, "LEASE_GRANTED", "sched-b", 53, Cause.CAUSE_SWITCHOVER, 9_000);
  private static final Event STARTED =
      Samples.event(54, "LEASE_STARTED", "sched-b", 53, Cause.CAUSE_UNSPECIFIED, 9_200);
  private static final Lease PENDING = releasing(Cause.CAUSE_SWITCHOVER, ON_DEMOTE_DEADLINE_FORCE);

  private final FakeCoordinator coordinator = new FakeCoordinator();

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @Test
  void aCleanStopIsDone() {
    coordinator.replies(ACCEPTED).replies(group());
    finishesOnce(PENDING, () -> true);

    assertThat(run("switchover scheduler").out())
        .isEqualTo(
            """
            08:06:57.980  sched-a       asked to finish and step down
            08:07:06.980  sched-a       reported PASSIVE, lease released     (9.00 s)
            08:07:06.980  sched-b       granted epoch 53
            08:07:07.180  sched-b       reported ACTIVE                      (200 ms)
            Done in 9.20 s. Downtime: not recorded.
            """);
    assertThat(run("switchover scheduler -o json").out()).contains("\"forced\": false");
  }

  @Test
  void aLongWaitShowsTheDeadlineAndHowToEndIt() {
    coordinator.replies(ACCEPTED).replies(group());
    // The first request only looks for the target's warning.
    finishesOnce(
        releasing(Cause.CAUSE_SWITCHOVER, ON_DEMOTE_DEADLINE_ABORT),
        () -> coordinator.requests(GetGroupRequest.class).size() > 1);

    assertThat(run("switchover scheduler").out())
        .containsPattern(
            "sched-a +still finishing its work, .+ so far; the handover is aborted in 4m 48s")
        .contains("to force: baton switchover scheduler --from sched-a --force; to abort: ")
        .contains("Done in");
  }

  @Test
  void theDefaultTimeoutIsExtendedToTheDemoteDeadline() {
    coordinator.replies(ACCEPTED).replies(group(PENDING));
    Duration timeout = Duration.ofMillis(200);
    try (Operator operator = Operator.builder(coordinator.address()).connect()) {
      Switchover switchover = operator.switchover("scheduler", "");
      finishesOnce(PENDING, Deadline.in(timeout.plusMillis(200))::hasPassed);

      assertThat(switchover.awaitWhileHolderFinishes(timeout, step -> {}).active())
          .isEqualTo("sched-b");
    }
  }

  @Test
  void anExplicitTimeoutIsNotExtendedAndLeavesTheHandoverRunning() {
    coordinator.replies(ACCEPTED).replies(group(PENDING));
    finishesOnce(PENDING, () -> false);

    CommandRun run = run("switchover scheduler --timeout 300ms");

    assertThat(run.code()).isEqualTo(7);
    assertThat(run.err())
        .contains(
            "sched-a is still finishing its work after 300ms; the handover of scheduler continues")
        .contains("--force", "--abort");
    assertThat(coordinator.requests(AbortHandoverRequest.class)).isEmpty();
  }

  @Test
  void aHolderThatOutlastsASecondDeadlineFailsTheCommand() {
    coordinator.replies(ACCEPTED);
    moveIs(
        SampleMoves.in(
                MovePhase.MOVE_PHASE_STOP_OVERDUE,
                REQUESTED,
                ofHolder(51, "LEASE_RELEASE_OVERDUE", Cause.CAUSE_SWITCHOVER, 10_000),
                ofHolder(52, "LEASE_RELEASE_STALLED", Cause.CAUSE_SWITCHOVER, 20_000))
            .setStopEvidence("at Job.run"));

    CommandRun run = run("switchover scheduler");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out()).contains("demote-deadline passed, interrupting its work");
    assertThat(run.err())
        .contains(
            "has not confirmed its stop",
            "(at Job.run)",
            "baton switchover scheduler --from sched-a --force");
  }

  @Test
  void aStopThatIsForcedWithoutTheOptionIsAWarning() {
    coordinator.replies(ACCEPTED);
    isForced("DEADLINE_PASSED");

    CommandRun run = run("switchover scheduler");

    assertThat(run.code()).isEqualTo(10);
    assertThat(run.out())
        .contains("demote-deadline passed, forcing the stop")
        .contains(
            "Forced: sched-a did not stop cleanly (killed with SIGKILL). Handed over in 9.20 s.")
        .doesNotContain("Done");
    assertThat(run("switchover scheduler -o json").out())
        .contains(
            "\"forced\": true", "\"reason\": \"killed with SIGKILL\"", "\"from\": \"sched-a\"");
  }

  @ParameterizedTest
  @CsvSource({
    "deadline, because sched-a did not stop within demote-deadline",
    "operator, by bob@desk",
    "spec_changed, because the group's settings changed"
  })
  void anAbortFailsTheWaitingCommand(String reason, String message) {
    coordinator.replies(ACCEPTED);
    moveIs(
        SampleMoves.ended(
            MoveOutcome.MOVE_OUTCOME_ABORTED,
            REQUESTED,
            ofHolder(51, "LEASE_RELEASE_ABORTED", Cause.CAUSE_REQUESTED, 9_000, "reason", reason)));

    CommandRun run = run("switchover scheduler");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains("was aborted " + message, "sched-a keeps the role");
  }

  @Test
  void forceAppliesToThePendingHandoverInsteadOfStartingAnother() {
    coordinator.replies(group(PENDING)).replies(ForceHandoverResponse.getDefaultInstance());
    isForced("REQUESTED");

    CommandRun run = run("switchover scheduler --force");

    assertThat(run.code()).isZero();
    assertThat(run.out()).contains("forcing the stop, by bob@desk", "Forced: sched-a");
    assertThat(
            coordinator
                .requests(ForceHandoverRequest.class)
                .get(0)
                .getSelector()
                .getSlot()
                .getGroup())
        .isEqualTo("scheduler");
    assertThat(coordinator.requests(SwitchoverRequest.class)).isEmpty();
  }

  @Test
  void forceStartsAForcedSwitchoverIfNoneIsPending() {
    coordinator.replies(group(Samples.lease())).replies(ACCEPTED);

    assertThat(run("switchover scheduler --force --no-wait").code()).isZero();
    assertThat(coordinator.requests(SwitchoverRequest.class).get(0).getForce()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, Aborted the handover of scheduler. sched-a keeps the role",
    "0, 5, no handover of scheduler was aborted"
  })
  void abortSucceedsOnlyIfAHandoverWasAborted(int aborted, int code, String message) {
    coordinator
        .replies(ListLeasesResponse.newBuilder().addLeases(PENDING).build())
        .replies(AbortHandoverResponse.newBuilder().setAborted(aborted).build());

    CommandRun run = run("switchover scheduler --abort");

    assertThat(run.code()).isEqualTo(code);
    assertThat(run.out() + run.err()).contains(message);
  }

  @ParameterizedTest
  @CsvSource({"--force", "--to sched-b", "--deadline 5s"})
  void abortRejectsOptionsThatStartAHandover(String option) {
    assertThat(run("switchover scheduler --abort " + option).code()).isEqualTo(2);
    assertThat(coordinator.requests).isEmpty();
  }

  private static Event revoked(String trigger) {
    return ofHolder(51, "LEASE_REVOKED", Cause.CAUSE_SWITCHOVER, 9_000, "trigger", trigger);
  }

  private static GetGroupResponse group(Lease... leases) {
    return GetGroupResponse.newBuilder()
        .setRevision(50)
        .setGroup(Samples.group().toBuilder().clearLeases().addAllLeases(List.of(leases)))
        .build();
  }

  private void moveIs(Move.Builder move) {
    coordinator.move = () -> move;
  }

  private void isForced(String trigger) {
    moveIs(
        SampleMoves.ended(
                MoveOutcome.MOVE_OUTCOME_FORCED,
                REQUESTED,
                revoked(trigger),
                forcedEnd(52),
                GRANTED,
                STARTED)
            .setForcedStop("killed with SIGKILL"));
  }

  /** Lets the holder finish its work until the condition holds, and then hand over cleanly. */
  private void finishesOnce(Lease lease, BooleanSupplier condition) {
    coordinator.move =
        () ->
            condition.getAsBoolean()
                ? SampleMoves.succeeded(REQUESTED, revoked("STOPPED"), CLEAN_END, GRANTED, STARTED)
                : SampleMoves.in(MovePhase.MOVE_PHASE_RELEASING, REQUESTED).setLease(lease);
  }

  private CommandRun run(String line) {
    return ReleaseSamples.run(coordinator, line);
  }
}
