package io.baton.cli;

import static io.baton.cli.ReleaseSamples.releasing;
import static io.baton.proto.v1.OnDemoteDeadline.ON_DEMOTE_DEADLINE_ABORT;
import static io.baton.proto.v1.OnDemoteDeadline.ON_DEMOTE_DEADLINE_FORCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Cause;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.ListLeasesResponse;
import io.baton.proto.v1.ListMembersResponse;
import io.baton.proto.v1.Role;
import io.baton.proto.v1.StopKind;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.UpdateGroupResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests how the read-only subcommands show starts, pending releases and stops, and how {@code
 * on-demote-deadline} is set.
 */
@Timeout(30)
final class ReleaseViewsTest {
  private static final Lease PENDING = releasing(Cause.CAUSE_SWITCHOVER, ON_DEMOTE_DEADLINE_FORCE);

  private final FakeCoordinator coordinator = new FakeCoordinator();

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @Test
  void theCheckIgnoresOnlyTheProblemsThatItIsToldTo() {
    coordinator.replies(status(PENDING));

    assertThat(run("status --check scheduler --ignore ttl-unsafe").code()).isEqualTo(10);
    CommandRun ignoring = run("status --check scheduler --ignore ttl-unsafe,handover-pending");
    assertThat(ignoring.code()).as(ignoring.out()).isZero();
    assertThat(run("status --check --ignore pending").code()).isEqualTo(2);
  }

  @Test
  void aGroupWhoseOnlyHolderIsStartingIsDown() {
    coordinator.replies(status(Samples.lease().toBuilder().setStarted(false).build()));

    CommandRun check = run("status --check scheduler");

    assertThat(check.code()).isEqualTo(11);
    assertThat(check.out())
        .startsWith("DOWN: group scheduler\n")
        .contains("has no active member yet; starting: sched-b");
    assertThat(run("status").out()).contains("granted to sched-b").doesNotContain("active sched-b");
    assertThat(run("top").out()).containsPattern("DOWN +0 of 1 .*starting: sched-b");
  }

  @Test
  void aPendingReleaseIsAWarning() {
    coordinator.replies(status(PENDING));

    CommandRun check = run("status --check scheduler");

    assertThat(check.code()).isEqualTo(10);
    assertThat(check.out())
        .contains(
            "sched-a of scheduler is finishing its work (SWITCHOVER to sched-b, by bob@desk), 12s"
                + " so far; the stop is forced in 4m 48s");
    assertThat(run("status").out()).contains("RELEASING (SWITCHOVER)");
    assertThat(run("top").out()).contains("releasing: sched-a");
  }

  @Test
  void leasesShowTheDeadlineOfAPendingReleaseButNotOfAForcedOne() {
    Lease forced =
        PENDING.toBuilder()
            .setSlot(1)
            .setRevokedAtRevision(60)
            .setRevokeCause(Cause.CAUSE_SWITCHOVER)
            .build();
    coordinator.replies(
        ListLeasesResponse.newBuilder().addLeases(PENDING).addLeases(forced).build());

    assertThat(run("leases").out())
        .containsPattern("RELEASING \\(SWITCHOVER\\) .* since 08:06:45 ")
        .contains("REVOKED (SWITCHOVER)")
        .containsOnlyOnce("the stop is forced in 4m 48s");
  }

  @Test
  void explainShowsAPendingRelease() {
    coordinator.replies(
        ExplainResponse.newBuilder().setHolder("sched-a").setLease(PENDING).build());

    assertThat(run("explain scheduler").out())
        .contains("The lease is RELEASING (SWITCHOVER)", "forced in 4m 48s");
  }

  @Test
  void membersShowStartingAndStopping() {
    coordinator.replies(
        ListMembersResponse.newBuilder()
            .addMembers(Samples.member("sched-a").setRole(Role.ROLE_ACTIVE).setStopping(true))
            .addMembers(Samples.member("sched-b").setStarting(true))
            .build());

    assertThat(run("members").out())
        .containsPattern("sched-a +STOPPING")
        .containsPattern("sched-b +STARTING");
  }

  @Test
  void historyDistinguishesCleanStopsForcedStopsAndCrashes() {
    ListEventsResponse.Builder history = ListEventsResponse.newBuilder();
    history
        .addEventsBuilder()
        .mergeFrom(Samples.failedOver())
        .getHandoverBuilder()
        .setCause(Cause.CAUSE_SERVICE_FAILED);
    history
        .addEventsBuilder()
        .mergeFrom(Samples.handedOver())
        .getHandoverBuilder()
        .setCause(Cause.CAUSE_SWITCHOVER)
        .setStop(StopKind.STOP_KIND_CLEAN);
    history
        .addEventsBuilder()
        .mergeFrom(Samples.handedOver())
        .getHandoverBuilder()
        .setCause(Cause.CAUSE_DRAINED)
        .setStop(StopKind.STOP_KIND_FORCED)
        .setStopDetail("killed");
    coordinator.replies(history.build());

    assertThat(run("history --handovers").out())
        .contains("SERVICE_FAILED")
        .containsPattern("SWITCHOVER +unknown")
        .containsPattern("DRAINED .*forced stop: killed");
  }

  @Test
  void onlyATtlWarningSuggestsAnotherTtl() {
    GetStatusResponse.Builder status = status(Samples.lease()).toBuilder();
    status.getGroupsBuilder(0).addWarnings("the TTL is short").addWarnings("zones has no effect");
    coordinator.replies(status.build());

    assertThat(run("status").out())
        .contains("below the safe TTL of 3.5s. Try: baton group set scheduler --ttl 3.5s\n")
        .contains("scheduler: zones has no effect. Try: review");
  }

  @Test
  void groupSetSendsTheDeadlineAndItsAction() {
    coordinator.replies(GetGroupResponse.newBuilder().setGroup(Samples.group()).build());
    coordinator.replies(UpdateGroupResponse.newBuilder().setGroup(Samples.group()).build());

    assertThat(run("group set g --demote-deadline 24h --on-demote-deadline abort").code()).isZero();
    assertThat(coordinator.requests(UpdateGroupRequest.class).get(0).getSpec())
        .isEqualTo(
            GroupSpec.newBuilder()
                .setDemoteMillis(86_400_000)
                .setOnDemoteDeadline(ON_DEMOTE_DEADLINE_ABORT)
                .build());
    assertThat(run("group set g --on-demote-deadline wait").err()).contains("force, abort");
  }

  private GetStatusResponse status(Lease lease) {
    return Samples.status(coordinator.address(), coordinator.address()).toBuilder()
        .setGroups(
            0, Samples.group().toBuilder().clearWarnings().setCandidates(1).setLeases(0, lease))
        .build();
  }

  private CommandRun run(String line) {
    return ReleaseSamples.run(coordinator, line);
  }
}
