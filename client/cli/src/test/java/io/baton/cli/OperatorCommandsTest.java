package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.baton.cli.output.Terminal;
import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.AcknowledgeResponse;
import io.baton.proto.v1.Candidate;
import io.baton.proto.v1.ClaimWait;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.FailoverResponse;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Noted;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.PauseResponse;
import io.baton.proto.v1.RevokeRequest;
import io.baton.proto.v1.RevokeResponse;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the requests, the recorded actor and the output of the operator subcommands: failover,
 * revoke, pause, resume, ack and explain.
 */
@Timeout(30)
final class OperatorCommandsTest {
  private final FakeCoordinator coordinator = new FakeCoordinator();

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @Test
  void failover() {
    coordinator
        .replies(GetStatusResponse.getDefaultInstance())
        .replies(FailoverResponse.newBuilder().setRevision(41).build());

    String out = out("failover scheduler --slot 2 --to sched-b --reason rack");

    assertThat(out)
        .isEqualTo(
            "Started the failover of scheduler. To follow it: baton watch scheduler --from-revision"
                + " 41\n");
    FailoverRequest sentRequest = sentRequest(FailoverRequest.class);
    assertThat(sentRequest.getSlot()).isEqualTo(2);
    assertThat(sentRequest.getTo()).isEqualTo("sched-b");
    assertThat(sentRequest.getActor().getName()).isEqualTo("alice@desk");
    assertThat(sentRequest.getActor().getReason()).isEqualTo("rack");
    assertThat(sentRequest.getId().getBaseRevision()).isEqualTo(17);
  }

  @Test
  void failoverSendsTheHolderIsDeadFlag() {
    coordinator.replies(FailoverResponse.newBuilder().setRevision(41).build());

    out("failover scheduler --holder-is-dead --reason fire");

    assertThat(sentRequest(FailoverRequest.class).getHolderIsDead()).isTrue();
  }

  @Test
  void revoke() {
    coordinator.replies(
        RevokeResponse.newBuilder().setRevision(41).setFrom("sched-a").setEpoch(40).build());

    String out = out("revoke scheduler --from sched-a --reason hung");

    assertThat(out)
        .isEqualTo(
            "Revoked the lease of sched-a. To follow the handover: baton watch scheduler"
                + " --from-revision 41\n");
    assertThat(sentRequest(RevokeRequest.class).getFrom()).isEqualTo("sched-a");
  }

  @Test
  void aRevocationNeedsAReason() {
    CommandRun run = run("revoke scheduler");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("--reason");
    assertThat(coordinator.requests).isEmpty();
  }

  @Test
  void pauseAndResume() {
    PauseResponse accepted = PauseResponse.getDefaultInstance();
    GetStatusResponse notPaused = GetStatusResponse.getDefaultInstance();
    coordinator.replies(accepted).replies(accepted).replies(notPaused).replies(accepted);

    assertThat(out("pause scheduler --for 90s")).isEqualTo("Group scheduler is paused for 90s\n");
    assertThat(out("pause --cluster"))
        .isEqualTo("The cluster is paused until you run: baton resume --cluster\n");
    assertThat(out("resume --cluster")).isEqualTo("The cluster is no longer paused.\n");
    assertThat(coordinator.requests(PauseRequest.class))
        .extracting(PauseRequest::getMillis)
        .containsExactly(90_000L, 0L, 0L);
    assertThat(coordinator.requests(PauseRequest.class))
        .extracting(PauseRequest::getResume)
        .containsExactly(false, false, true);
  }

  @Test
  void resumingAGroupReportsThatTheClusterIsStillPaused() {
    coordinator
        .replies(GetStatusResponse.newBuilder().setPaused(Noted.getDefaultInstance()).build())
        .replies(PauseResponse.getDefaultInstance());

    assertThat(out("resume scheduler"))
        .isEqualTo(
            "Group scheduler is no longer paused, but the whole cluster is still paused: baton"
                + " resume --cluster.\n");
  }

  @Test
  void aRestoredGroupIsNotResumedWhileThatCouldOnlyStopItsHolder() {
    Group restored =
        Samples.group().toBuilder().setClaimWait(ClaimWait.CLAIM_WAIT_DEFERRED).build();
    coordinator
        .replies(GetStatusResponse.newBuilder().addGroups(restored).build())
        .replies(PauseResponse.getDefaultInstance());

    CommandRun run = run("resume scheduler");

    assertThat(run.code()).isEqualTo(5);
    assertThat(run.err()).contains("the restore's wait");
  }

  @Test
  void aRestoredGroupIsNotFailedOverWhileThatCouldOnlyStopItsHolder() {
    Group restored =
        Samples.group().toBuilder().setClaimWait(ClaimWait.CLAIM_WAIT_DEFERRED).build();
    coordinator
        .replies(GetStatusResponse.newBuilder().addGroups(restored).build())
        .replies(FailoverResponse.getDefaultInstance());

    CommandRun run = run("failover scheduler");

    assertThat(coordinator.requests(FailoverRequest.class)).isEmpty();
    assertThat(run.code()).isEqualTo(5);
    assertThat(run.err()).contains("the restore's wait");
  }

  @Test
  void resumingTheClusterListsGroupsThatAreStillPaused() {
    Group paused = Samples.group().toBuilder().setPaused(Noted.getDefaultInstance()).build();
    coordinator
        .replies(GetStatusResponse.newBuilder().addGroups(paused).build())
        .replies(PauseResponse.getDefaultInstance());

    assertThat(out("resume --cluster"))
        .isEqualTo(
            "The cluster is no longer paused, but these groups are still paused individually:"
                + " scheduler.\n");
  }

  @Test
  void ackClaimsNoEffectOnAGroupThatIsNotFlapping() {
    coordinator.replies(GetGroupResponse.getDefaultInstance());
    coordinator.replies(AcknowledgeResponse.getDefaultInstance());

    assertThat(out("ack scheduler")).contains("nothing to reset").doesNotContain("acknowledged");
  }

  @Test
  void ack() {
    Group.Builder flapping = Group.newBuilder().setFlappingSinceRevision(7);
    coordinator.replies(GetGroupResponse.newBuilder().setGroup(flapping).build());
    coordinator.replies(AcknowledgeResponse.getDefaultInstance());

    assertThat(out("ack scheduler")).isEqualTo("The failovers of scheduler were acknowledged.\n");
    assertThat(sentRequest(AcknowledgeRequest.class).getGroup()).isEqualTo("scheduler");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "drain",
        "drain scheduler",
        "drain scheduler sched-a --host rack1",
        "drain scheduler --host rack1",
        "undrain scheduler --host rack1",
        "pause scheduler --for 0s",
        "pause",
        "pause scheduler --cluster",
        "resume"
      })
  void rejectsMissingOrConflictingArguments(String line) {
    CommandRun run = run(line);

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err().lines()).hasSize(1);
    assertThat(coordinator.requests).isEmpty();
  }

  // Explain

  @Test
  void explainShowsTheDecisionThatWouldBeMadeNow() {
    coordinator.replies(
        explanation()
            .setHolder("sched-a")
            .setEpoch(40)
            .setHeldBack("MANUAL")
            .putRules("MANUAL", "the group waits for an operator")
            .build());

    assertThat(out("explain scheduler"))
        .startsWith(
            """
            No failure of scheduler is recorded.

            Slot 0 of scheduler is held by sched-a under epoch 40.
            If the slot were free now, sched-b would get it. Failover is restricted: the group waits for an operator.
            """)
        .contains("sched-b  MOST_CAUGHT_UP        12  it has the highest position\n")
        .contains("sched-c  UNHEALTHY                 a health check is failing\n");
    assertThat(sentRequest(ExplainRequest.class).getAtRevision()).isZero();
  }

  @Test
  void explainNamesTheSlotThatTheCoordinatorHasChosen() {
    coordinator.replies(explanation().setSlot(3).build());

    assertThat(out("explain web"))
        .startsWith(
            """
            No failure of web is recorded.

            Slot 3 of web is free.
            sched-b would get it.
            """);
  }

  @Test
  void explainReportsAMissingSlotNotAMissingGroup() {
    coordinator.refuses(
        Status.Code.NOT_FOUND,
        ErrorCode.ERROR_CODE_NOT_FOUND,
        "slot",
        "group web has no slot 9; it has 0-3");

    CommandRun run = run("explain web --slot 9");

    assertThat(run.code()).isEqualTo(6);
    assertThat(run.err())
        .isEqualTo(
            "baton: group web has no slot 9; it has 0-3; to list what exists, run: baton groups or"
                + " baton members\n");
    assertThat(sentRequest(ExplainRequest.class).getSlot()).isEqualTo(9);
  }

  @Test
  void explainShowsAPastDecision() {
    coordinator.replies(
        explanation()
            .setEvent(
                Event.newBuilder()
                    .setRevision(38)
                    .setAtMillis(Samples.AT)
                    .setText("slot 0 was granted to sched-b")
                    .addCandidates(Candidate.getDefaultInstance())
                    .setCandidatesOmitted(7))
            .build());

    assertThat(out("explain scheduler --at 38"))
        .startsWith(
            """
            Revision 38, 2026-11-21T08:06:57.980Z: slot 0 was granted to sched-b.
            Candidates kept in the history: 1; omitted: 7.
            """);
    assertThat(sentRequest(ExplainRequest.class).getAtRevision()).isEqualTo(38);
  }

  private static ExplainResponse.Builder explanation() {
    return ExplainResponse.newBuilder()
        .setChosen("sched-b")
        .addCandidates(
            Candidate.newBuilder()
                .setMember("sched-b")
                .setRule("MOST_CAUGHT_UP")
                .setChosen(true)
                .setPosition(12))
        .addCandidates(Candidate.newBuilder().setMember("sched-c").setRule("UNHEALTHY"))
        .putRules("MOST_CAUGHT_UP", "it has the highest position")
        .putRules("UNHEALTHY", "a health check is failing");
  }

  // Helpers

  private String out(String line) {
    CommandRun run = run(line);
    assertThat(run.err()).isEmpty();
    assertThat(run.code()).isZero();
    return run.out();
  }

  @Test
  void onATerminalANewGroupIsConfirmedBrieflyWithEachWarningOnce() {
    coordinator.replies(CreateGroupResponse.newBuilder().setGroup(Samples.group()).build());
    Terminal terminal = new Terminal(true, StandardCharsets.UTF_8, () -> Terminal.Size.DEFAULT);

    CommandRun run =
        CommandRun.on(terminal, "group", "create", "scheduler", "-e", coordinator.address());

    assertThat(run.out())
        .startsWith("Created group scheduler (active-passive, TTL 2s).")
        .hasLineCount(2);
    assertThat(run.out() + run.err()).containsOnlyOnce("a TTL of 2s");
  }

  private CommandRun run(String line) {
    List<String> all = new ArrayList<>(List.of(line.split(" ")));
    all.addAll(List.of("-e", coordinator.address()));
    return CommandRun.of(all.toArray(String[]::new));
  }

  private <T extends Message> T sentRequest(Class<T> type) {
    return coordinator.requests(type).get(0);
  }
}
