package io.baton.cli;

import static io.baton.cli.ReleaseSamples.forcedEnd;
import static io.baton.cli.ReleaseSamples.ofHolder;
import static io.baton.cli.ReleaseSamples.releasing;
import static io.baton.proto.v1.OnDemoteDeadline.ON_DEMOTE_DEADLINE_FORCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.operator.Operator;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.ForceHandoverResponse;
import io.baton.proto.v1.GetDrainResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.MoveOutcome;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code baton drain} with a holder that first finishes its work. */
@Timeout(30)
@Tag(Tier.SLOW)
final class DrainReleaseTest {
  private static final DrainResponse ACCEPTED = DrainResponse.newBuilder().setRevision(50).build();
  private static final GetDrainResponse NONE = SampleMoves.remaining();
  private static final GetDrainResponse PENDING =
      SampleMoves.remaining(
          SampleMoves.holding(releasing(Cause.CAUSE_DRAINED, ON_DEMOTE_DEADLINE_FORCE)));

  private final FakeCoordinator coordinator = new FakeCoordinator();

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @Test
  void theDefaultTimeoutDoesNotRunWhileAHolderFinishes() {
    coordinator.replies(ACCEPTED);
    for (int poll = 0; poll < 35; poll++) {
      coordinator.replies(PENDING);
    }
    coordinator.replies(NONE);
    List<String> progress = new ArrayList<>();

    try (Operator operator = Operator.builder(coordinator.address()).connect()) {
      operator
          .drain("scheduler", "sched-a")
          .awaitWhileLeasesLeave(Duration.ofMillis(1), progress::add);
    }

    assertThat(String.join("\n", progress))
        .containsPattern(
            "sched-a of scheduler: still finishing its work, .+ so far; the stop is forced in 4m"
                + " 48s")
        .containsOnlyOnce("to force: baton drain scheduler sched-a --force");
  }

  @Test
  void anExplicitTimeoutLeavesTheDrainRunning() {
    coordinator.replies(ACCEPTED).replies(PENDING);

    CommandRun run = run("drain scheduler sched-a --timeout 500ms");

    assertThat(run.code()).isEqualTo(7);
    assertThat(run.err()).contains("the drain continues", "still finishing its work", "--abort");
  }

  @Test
  void aForcedStopIsReportedEvenIfNoPollSawItsLease() {
    coordinator
        .replies(ACCEPTED)
        .replies(
            SampleMoves.completed(
                SampleMoves.succeeded(forcedEnd(52)).setForcedStop("killed with SIGKILL")));

    CommandRun run = run("drain scheduler sched-a");

    assertThat(run.code()).isEqualTo(10);
    assertThat(run.out())
        .isEqualTo(
            """
            Forced: sched-a of scheduler is drained, but 1 stop was not clean:
              sched-a of scheduler: killed with SIGKILL
            """);
    assertThat(run("drain scheduler sched-a -o json").out())
        .contains("\"forced\": true", "\"epoch\": 42");
  }

  @ParameterizedTest
  @CsvSource({
    "deadline, aborted because sched-a did not stop within demote-deadline",
    "operator, aborted by bob@desk",
    "undrained, aborted because bob@desk ended the drain"
  })
  void anAbortFailsTheDrain(String reason, String message) {
    Event abort = ofHolder(51, "LEASE_RELEASE_ABORTED", Cause.CAUSE_REQUESTED, 0, "reason", reason);
    coordinator
        .replies(ACCEPTED)
        .replies(SampleMoves.remaining(SampleMoves.ended(MoveOutcome.MOVE_OUTCOME_ABORTED, abort)));

    CommandRun run = run("drain scheduler sched-a");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out() + run.err()).contains(message);
  }

  @Test
  void forceIsRepeatedForEachHandoverOfTheDrain() {
    ForceHandoverResponse forced = ForceHandoverResponse.newBuilder().setForced(1).build();
    coordinator
        .replies(ACCEPTED)
        .replies(PENDING)
        .replies(forced)
        .replies(PENDING)
        .replies(forced)
        .replies(NONE);

    assertThat(run("drain scheduler sched-a --force").code()).isZero();
    assertThat(coordinator.requests(ForceHandoverRequest.class))
        .extracting(request -> request.getSelector().getMember().getMember())
        .containsExactly("sched-a", "sched-a");
  }

  @ParameterizedTest
  @CsvSource({"1, Aborted 1 handover.", "0, No handover was pending."})
  void abortAlsoUndrains(int aborted, String message) {
    coordinator
        .replies(GetStatusResponse.newBuilder().addDrainedHosts("rack1").build())
        .replies(AbortHandoverResponse.newBuilder().setAborted(aborted).build())
        .replies(ACCEPTED);

    assertThat(run("drain --host rack1 --abort").out())
        .isEqualTo(message + " Host rack1 is no longer drained.\n");
    assertThat(coordinator.requests(DrainRequest.class))
        .extracting(DrainRequest::getUndrain)
        .containsExactly(true);
  }

  @ParameterizedTest
  @CsvSource({"--force --abort", "--skip-host-check"})
  void contradictoryOptionsAreRejected(String options) {
    assertThat(run("drain scheduler sched-a " + options).code()).isEqualTo(2);
    assertThat(coordinator.requests).isEmpty();
  }

  private CommandRun run(String line) {
    return ReleaseSamples.run(coordinator, line);
  }
}
