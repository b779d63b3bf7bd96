package io.baton.cli;

import static io.baton.cli.Samples.event;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Candidate;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.FailedStart;
import io.baton.proto.v1.GetMoveRequest;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MoveOutcome;
import io.baton.proto.v1.MovePhase;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.grpc.Status;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@code baton switchover} follows a handover until it completes or fails. */
@Timeout(30)
class SwitchoverTest {
  private static final Event REVOKED =
      event(50, "LEASE_REVOKED", "sched-a", 42, Cause.CAUSE_SWITCHOVER, 0);
  private static final Event ENDED =
      event(51, "LEASE_ENDED", "sched-a", 42, Cause.CAUSE_STOPPED, 306);
  private static final Event GRANTED =
      event(52, "LEASE_GRANTED", "sched-b", 52, Cause.CAUSE_SWITCHOVER, 318);
  private static final Event STARTED =
      event(53, "LEASE_STARTED", "sched-b", 52, Cause.CAUSE_UNSPECIFIED, 494);

  private static final Event PLANNED =
      event(50, "SWITCHOVER_PLANNED", "sched-a", 42, Cause.CAUSE_SWITCHOVER, 0).toBuilder()
          .putDetails("target", "sched-b")
          .build();
  private static final Event DROPPED =
      event(58, "SWITCHOVER_DROPPED", "", 0, Cause.CAUSE_DEADLINE_PASSED, 30_000).toBuilder()
          .putDetails("target", "sched-b")
          .build();

  private final FakeCoordinator coordinator =
      new FakeCoordinator()
          .replies(
              SwitchoverResponse.newBuilder()
                  .setRevision(50)
                  .setFrom("sched-a")
                  .setTo("sched-b")
                  .setEpoch(42)
                  .build());

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @Test
  void printsEachStepUntilTheNewActiveMemberHasStarted() {
    succeeds(REVOKED, ENDED, GRANTED, STARTED);

    CommandRun run = switchover("--to", "sched-b", "--from", "sched-a", "--reason", "kernel");

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .isEqualTo(
            """
            08:06:57.980  sched-a       told to step down
            08:06:58.286  sched-a       reported PASSIVE, lease released     (306 ms)
            08:06:58.298  sched-b       granted epoch 52
            08:06:58.474  sched-b       reported ACTIVE                      (176 ms)
            Done in 494 ms. Downtime: not recorded.
            """);
    assertThat(coordinator.requests(GetMoveRequest.class).get(0).getId()).isEqualTo(50);
    SwitchoverRequest request = coordinator.requests(SwitchoverRequest.class).get(0);
    assertThat(request.getTo()).isEqualTo("sched-b");
    assertThat(request.getFrom()).isEqualTo("sched-a");
    assertThat(request.getActor().getReason()).isEqualTo("kernel");
  }

  @Test
  void stopsWaitingAtTheTimeout() {
    moveIs(SampleMoves.in(MovePhase.MOVE_PHASE_STARTING, REVOKED, ENDED, GRANTED));

    CommandRun run = switchover("--timeout", "500ms");

    assertThat(run.code()).isEqualTo(7);
    assertThat(run.err()).contains("may still complete", "--from-revision 50");
  }

  @Test
  void noWaitPrintsHowToFollowTheHandover() {
    CommandRun run = switchover("--no-wait");

    assertThat(run.code()).isZero();
    assertThat(run.out()).contains("baton watch scheduler --from-revision 50");
    assertThat(coordinator.requests(GetMoveRequest.class)).isEmpty();
  }

  @Test
  void acceptsAnExplicitWaitFlag() {
    succeeds(REVOKED, ENDED, GRANTED, STARTED);

    assertThat(switchover("--wait").out()).contains("Done in 494 ms");
  }

  @Test
  void jsonPrintsOnlyTheResult() {
    succeeds(REVOKED, ENDED, GRANTED, STARTED);

    assertThat(switchover("-o", "json").out())
        .isEqualTo(
            """
            {
              "group": "scheduler",
              "slot": 0,
              "from": "sched-a",
              "to": "sched-b",
              "epoch": 52,
              "tookMillis": 494,
              "withoutActiveMillis": 188,
              "forced": false,
              "forcedStops": []
            }
            """);
  }

  @Test
  void waitsUntilTheStartIsConfirmed() {
    succeeds(
        REVOKED,
        ENDED,
        GRANTED,
        STARTED.toBuilder().putDetails("unconfirmed", "true").build(),
        event(54, "LEASE_CONFIRMED", "sched-b", 52, Cause.CAUSE_UNSPECIFIED, 5_494));

    coordinator.incidents = List.of(Samples.lostMember().setDowntimeText("0.3 s").build());

    assertThat(switchover().out())
        .containsSubsequence("waiting for its settle time", "start confirmed")
        .endsWith("Done in 5.49 s. Downtime: 0.3 s.\n");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.OPERATIONS)
  void saysWhatItWaitsForAndUntilWhen() {
    moveIs(
        SampleMoves.in(MovePhase.MOVE_PHASE_STARTING, REVOKED, ENDED, GRANTED)
            .setLease(Lease.newBuilder().setMember("sched-b")));

    assertThat(switchover("--timeout", "1200ms").out())
        .containsPattern("waiting for sched-b to start \\(timeout at [0-9:]{8} UTC\\)");
  }

  @Test
  void failsIfAMemberOtherThanTheTargetBecomesActive() {
    moveIs(
        SampleMoves.ended(
                MoveOutcome.MOVE_OUTCOME_RETURNED,
                REVOKED,
                ENDED,
                GRANTED,
                event(53, "LEASE_REVOKED", "sched-b", 52, Cause.CAUSE_PROMOTION_FAILED, 400),
                event(54, "LEASE_ENDED", "sched-b", 52, Cause.CAUSE_STOPPED, 410),
                event(55, "LEASE_GRANTED", "sched-a", 55, Cause.CAUSE_PROMOTION_FAILED, 411),
                event(56, "LEASE_STARTED", "sched-a", 55, Cause.CAUSE_UNSPECIFIED, 500))
            .addFailedStarts(FailedStart.newBuilder().setMember("sched-b").setDetail("no disk")));

    CommandRun run = switchover("--to", "sched-b");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out()).contains("sched-b       did not become active: PROMOTION_FAILED");
    assertThat(run.err())
        .contains("sched-a is active, not sched-b", "sched-b failed to start (no disk)");
  }

  // Groups with several slots

  @Test
  void printsTheSlotIfItIsNotZero() {
    succeeds(
        Stream.of(REVOKED, ENDED, GRANTED, STARTED)
            .map(event -> event.toBuilder().setSlot(2).build())
            .toArray(Event[]::new));

    CommandRun run = switchover("--to", "sched-b", "--slot", "2");

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .isEqualTo(
            """
            08:06:57.980  sched-a       slot 2: told to step down
            08:06:58.286  sched-a       slot 2: reported PASSIVE, lease released (306 ms)
            08:06:58.298  sched-b       slot 2: granted epoch 52
            08:06:58.474  sched-b       slot 2: reported ACTIVE              (176 ms)
            Done in 494 ms. Downtime of slot 2: not recorded.
            """);
    assertThat(sentRequest().getSlot()).isEqualTo(2);
  }

  @Test
  void aLeaderThatCannotReportTheOutcomeIsRefusedBeforeAnyChange() {
    coordinator.move = null;

    for (String line : List.of("switchover scheduler", "drain scheduler sched-a")) {
      CommandRun run = ReleaseSamples.run(coordinator, line);
      assertThat(run.code()).isEqualTo(5);
      assertThat(run.err()).contains("the leader runs Baton 0.6.0", "nothing was changed");
    }
    assertThat(coordinator.requests).allMatch(HelloRequest.class::isInstance);
  }

  @Test
  void noWaitPrintsTheSlot() {
    assertThat(switchover("--no-wait", "--slot", "2").out())
        .isEqualTo(
            "sched-a is stepping down from slot 2 of scheduler. Follow the handover: baton watch"
                + " scheduler --from-revision 50\n");
  }

  // Waiting for the target to become a candidate

  @Test
  void waitsForTheTargetToBecomeACandidate() {
    queueExplanation();
    succeeds(PLANNED, at(REVOKED, 7_000), at(ENDED, 7_306), at(GRANTED, 7_318), at(STARTED, 7_494));

    CommandRun run = switchover("--to", "sched-b", "--deadline", "30s");

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .isEqualTo(
            """
            08:06:57.980  sched-a       waiting up to 30s for sched-b to become a candidate: SYNCING, it is still syncing its data, or it resigned recently
            08:07:04.980  sched-a       told to step down                    (7.00 s)
            08:07:05.286  sched-a       reported PASSIVE, lease released     (306 ms)
            08:07:05.298  sched-b       granted epoch 52
            08:07:05.474  sched-b       reported ACTIVE                      (176 ms)
            Done in 7.49 s. Downtime: not recorded.
            """);
    assertThat(sentRequest().getWaitMillis()).isEqualTo(30_000);
  }

  @Test
  void waitsForAnyCandidateIfThereIsNoTarget() {
    queueExplanation();
    succeeds(
        PLANNED.toBuilder().clearDetails().build(),
        at(REVOKED, 7_000),
        at(ENDED, 7_306),
        at(GRANTED, 7_318),
        at(STARTED, 7_494));

    CommandRun run = switchover("--deadline", "30s", "--slot", "0");

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .contains(
            "waiting up to 30s for any member to become a candidate: sched-b SYNCING, sched-c"
                + " DRAINED\n");
    assertThat(sentRequest().getTo()).isEmpty();
    assertThat(sentRequest().getWaitMillis()).isEqualTo(30_000);
  }

  @Test
  void failsImmediatelyIfTheSwitchoverIsDropped() {
    queueExplanation();
    moveIs(SampleMoves.ended(MoveOutcome.MOVE_OUTCOME_DROPPED, PLANNED, DROPPED));

    CommandRun run = switchover("--to", "sched-b", "--deadline", "30s");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err())
        .isEqualTo(
            "baton: the switchover of scheduler did not begin: sched-b did not become a candidate"
                + " within 30s, so the switchover was dropped; for details, run: baton explain"
                + " scheduler\n");
  }

  @ParameterizedTest
  @CsvSource({
    "SWITCHOVER_PLANNED, CAUSE_SWITCHOVER, 'it was replaced by another switchover, to sched-c'",
    "LEASE_REVOKED, CAUSE_UNHEALTHY, sched-a was told to step down in the meantime: UNHEALTHY",
    "LEASE_ENDED, CAUSE_SESSION_EXPIRED, sched-a's lease ended in the meantime: SESSION_EXPIRED"
  })
  void namesWhatHasSupersededTheSwitchover(String type, Cause cause, String message) {
    queueExplanation();
    Event other = ReleaseSamples.ofHolder(51, type, cause, 0, "target", "sched-c");
    moveIs(SampleMoves.ended(MoveOutcome.MOVE_OUTCOME_SUPERSEDED, PLANNED, other));

    CommandRun run = switchover("--to", "sched-b", "--deadline", "30s");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains("did not begin: " + message);
  }

  @Test
  void aFailureNamesTheSlotIfItIsNotZero() {
    queueExplanation();
    moveIs(SampleMoves.ended(MoveOutcome.MOVE_OUTCOME_DROPPED, PLANNED, DROPPED).setSlot(2));

    CommandRun run = switchover("--to", "sched-b", "--deadline", "30s", "--slot", "2");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out()).contains("slot 2: waiting up to 30s for sched-b to become a candidate");
    assertThat(run.err())
        .contains(
            "the switchover of slot 2 of scheduler did not begin",
            "baton explain scheduler --slot 2");
    assertThat(coordinator.requests(ExplainRequest.class))
        .extracting(ExplainRequest::getSlot)
        .containsExactly(2);
  }

  @Test
  void jsonDoesNotRequestAnExplanation() {
    moveIs(SampleMoves.ended(MoveOutcome.MOVE_OUTCOME_DROPPED, PLANNED, DROPPED));

    CommandRun run = switchover("--to", "sched-b", "--deadline", "30s", "-o", "json");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
    assertThat(coordinator.requests(ExplainRequest.class)).isEmpty();
  }

  @Test
  void aFailedExplainRequestDoesNotFailTheSwitchover() {
    coordinator.refuses(
        Status.Code.INTERNAL, ErrorCode.ERROR_CODE_UNSPECIFIED, "", "internal error");
    succeeds(PLANNED, at(REVOKED, 7_000), at(ENDED, 7_306), at(GRANTED, 7_318), at(STARTED, 7_494));

    CommandRun run = switchover("--to", "sched-b", "--deadline", "30s");

    assertThat(run.code()).isZero();
    assertThat(run.out()).contains("for sched-b to become a candidate\n");
  }

  @Test
  void aTimeoutLeavesThePendingSwitchoverInPlace() {
    queueExplanation();
    moveIs(SampleMoves.in(MovePhase.MOVE_PHASE_WAITING, PLANNED));

    CommandRun run = switchover("--to", "sched-b", "--deadline", "30s", "--timeout", "700ms");

    assertThat(run.code()).isEqualTo(7);
    assertThat(run.err())
        .isEqualTo(
            "baton: the handover of scheduler has not begun after 700ms; it may still begin:"
                + " baton watch scheduler --from-revision 50\n");
  }

  @Test
  void noWaitPrintsTheConditionOfAPendingSwitchover() {
    CommandRun run = switchover("--no-wait", "--to", "sched-b", "--deadline", "30s");

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .isEqualTo(
            "sched-a will hand over scheduler if sched-b is a candidate within 30s. Follow the"
                + " handover: baton watch scheduler --from-revision 50\n");
    assertThat(coordinator.requests(GetMoveRequest.class)).isEmpty();
    assertThat(switchover("--no-wait", "--deadline", "30s", "--slot", "2").out())
        .startsWith(
            "sched-a will hand over slot 2 of scheduler if another member is a candidate within");
  }

  @ParameterizedTest
  @CsvSource({
    "--slot, -1, --slot: -1 must not be negative",
    "--slot, two, 'two' is not an int",
    "--deadline, 0s, '0s' must be greater than zero",
    "--deadline, soon, 'soon' is not a duration"
  })
  void rejectsInvalidOptionsWithoutSendingARequest(String option, String value, String message) {
    CommandRun run = switchover(option, value);

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains(message);
    assertThat(coordinator.requests).isEmpty();
  }

  private void queueExplanation() {
    coordinator.replies(
        ExplainResponse.newBuilder()
            .setHolder("sched-a")
            .addCandidates(candidate("sched-a", "HOLDS_A_LEASE"))
            .addCandidates(candidate("sched-b", "SYNCING"))
            .addCandidates(candidate("sched-c", "DRAINED"))
            .putRules("SYNCING", "it is still syncing its data, or it resigned recently")
            .build());
  }

  private static Candidate candidate(String member, String rule) {
    return Candidate.newBuilder().setMember(member).setRule(rule).build();
  }

  private static Event at(Event event, long millis) {
    return event.toBuilder()
        .setRevision(event.getRevision() + 5)
        .setAtMillis(Samples.AT + millis)
        .putDetails("target", "sched-b")
        .build();
  }

  private SwitchoverRequest sentRequest() {
    return coordinator.requests(SwitchoverRequest.class).get(0);
  }

  private void moveIs(Move.Builder move) {
    coordinator.move = () -> move;
  }

  private void succeeds(Event... events) {
    moveIs(SampleMoves.succeeded(events));
  }

  private CommandRun switchover(String... args) {
    String[] all = new String[args.length + 4];
    all[0] = "switchover";
    all[1] = "scheduler";
    System.arraycopy(args, 0, all, 2, args.length);
    all[args.length + 2] = "-e";
    all[args.length + 3] = coordinator.address();
    return CommandRun.of(all);
  }
}
