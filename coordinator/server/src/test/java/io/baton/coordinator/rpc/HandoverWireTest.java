package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.rpc.codec.EventCodec;
import io.baton.coordinator.rpc.codec.GroupViewCodec;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.service.GroupViewUpdate;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.ActiveSlot;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.ForcedStop;
import io.baton.proto.v1.HandoverSelector;
import io.baton.proto.v1.Lapse;
import io.baton.proto.v1.LapseCause;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.OnDemoteDeadline;
import io.baton.proto.v1.PendingRelease;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Report;
import io.baton.proto.v1.Role;
import io.baton.proto.v1.SlotEpoch;
import io.baton.proto.v1.SlotName;
import io.baton.proto.v1.StopKind;
import io.baton.proto.v1.SwitchoverRequest;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Graceful handovers through the admin API, and what agents report about them. */
final class HandoverWireTest extends AdminTest {
  private static final HandoverSelector SLOT =
      HandoverSelector.newBuilder().setSlot(SlotName.newBuilder().setGroup("g")).build();

  private Member holder() {
    return admin.listMembers(ListMembersRequest.newBuilder().setGroup("g").build()).getMembers(0);
  }

  private Lease lease() {
    return admin.explain(ExplainRequest.newBuilder().setGroup("g").build()).getLease();
  }

  private void requestRelease() {
    groupWithTwoMembers("g", "h1", "h2");
    Member holder = holder();
    api.apply(
        CommandRequest.of(
            new AgentCommand.EnableReleaseRequests(
                holder.getSession(), "g", holder.getJoinRevision())));
    api.apply(
        CommandRequest.of(
            new AgentCommand.Started(holder.getSession(), "g", 0, holder.getEpoch(), false)));
    admin.switchover(
        SwitchoverRequest.newBuilder()
            .setId(id())
            .setGroup("g")
            .setActor(Actor.newBuilder().setName("ann"))
            .build());
  }

  private Event lastEvent() {
    return EventCodec.encode(api.history.get(api.history.size() - 1));
  }

  @Test
  void aPendingReleaseIsShownWithItsDeadline() {
    requestRelease();

    PendingRelease release = lease().getRelease();
    assertThat(release.getCause()).isEqualTo(Cause.CAUSE_SWITCHOVER);
    assertThat(release.getTarget()).isEqualTo("b");
    assertThat(release.getActor().getName()).isEqualTo("ann");
    assertThat(release.getRemainingMillis()).isEqualTo(10_000);
    assertThat(release.getOnDeadline()).isEqualTo(OnDemoteDeadline.ON_DEMOTE_DEADLINE_FORCE);
    assertThat(lease().getRevokedAtRevision()).isZero();
    assertThat(holder().getRole()).isEqualTo(Role.ROLE_ACTIVE);
    assertThat(holder().getStopping()).isTrue();
    assertThat(lastEvent().getText())
        .isEqualTo(
            "a was asked to finish its work and release group g slot 0 to b because of a"
                + " switchover.");
  }

  @Test
  void watchersSeeAReleasingSlotAsRevoked() {
    requestRelease();
    GroupViewUpdate.Contents contents =
        new GroupViewUpdate.Contents(
            null, Objects.requireNonNull(api.state.group("g")).leases().toList(), List.of());

    ActiveSlot slot =
        GroupViewCodec.encode(new GroupViewUpdate.Snapshot(1, false, true, "c", contents))
            .getSnapshot()
            .getActives(0);

    assertThat(slot.getRevoked()).isTrue();
    assertThat(slot.getReleasing()).isTrue();
  }

  @Test
  void aRetriedAbortGetsItsFirstResponse() {
    requestRelease();
    AbortHandoverRequest abort =
        AbortHandoverRequest.newBuilder().setId(id()).setSelector(SLOT).build();

    AbortHandoverResponse first = admin.abortHandover(abort);

    assertThat(first.getAborted()).isEqualTo(1);
    assertThat(lease().hasRelease()).isFalse();
    assertThat(lease().getHandoverAbortedAtRevision()).isEqualTo(first.getRevision());
    assertThat(admin.abortHandover(abort)).isEqualTo(first);
    assertThat(admin.abortHandover(abort.toBuilder().setId(id()).build()).getAborted()).isZero();
  }

  @Test
  void aForcedHandoverEndsWithAForcedStopInItsRecord() {
    requestRelease();
    ForceHandoverRequest.Builder force = ForceHandoverRequest.newBuilder();
    assertThat(
            admin
                .forceHandover(
                    force
                        .setId(id())
                        .setSelector(HandoverSelector.newBuilder().setHost("h2"))
                        .build())
                .getForced())
        .isZero();
    assertThat(
            admin
                .forceHandover(
                    force
                        .setId(id())
                        .setSelector(HandoverSelector.newBuilder().setHost("h1"))
                        .build())
                .getForced())
        .isEqualTo(1);
    assertThat(lease().hasRelease()).isFalse();
    assertThat(lease().getRevokeCause()).isEqualTo(Cause.CAUSE_SWITCHOVER);

    api.apply(
        CommandRequest.of(
            new AgentCommand.Stopped(
                lease().getSession(),
                "g",
                0,
                lease().getEpoch(),
                StopRecord.forcedBecause("killed"))));
    api.apply(
        CommandRequest.of(
            new AgentCommand.Started(lease().getSession(), "g", 0, lease().getEpoch(), false)));

    assertThat(lastEvent().getHandover().getStop()).isEqualTo(StopKind.STOP_KIND_FORCED);
    assertThat(lastEvent().getHandover().getStopDetail()).isEqualTo("killed");
    assertThat(lastEvent().getText()).contains("forced stop: killed");
  }

  @Test
  void aSelectorMustNameSomething() {
    assertInvalid(
        "selector",
        () -> admin.forceHandover(ForceHandoverRequest.newBuilder().setId(id()).build()));
    assertInvalid(
        "selector.host",
        () ->
            admin.abortHandover(
                AbortHandoverRequest.newBuilder()
                    .setId(id())
                    .setSelector(HandoverSelector.newBuilder().setHost(""))
                    .build()));
  }

  @Test
  void aReportCarriesOwnReleasesForcedStopsAndServiceFailures() {
    Report.Builder report =
        Report.newBuilder()
            .setGroup("g")
            .setReadiness(Readiness.READINESS_READY)
            .setHandlesReleaseRequests(true)
            .addReleasing(Lapse.newBuilder().setEpoch(4).setCause(LapseCause.LAPSE_CAUSE_CLOSING))
            .addDemoting(SlotEpoch.newBuilder().setEpoch(5))
            .addForced(ForcedStop.newBuilder().setEpoch(6).setDetail("x".repeat(600)))
            .addLapsed(
                Lapse.newBuilder()
                    .setEpoch(7)
                    .setCause(LapseCause.LAPSE_CAUSE_LOST)
                    .setServiceFailed(true));

    FromAgent.Report read =
        (FromAgent.Report)
            AgentMessageCodec.decode(AgentMessage.newBuilder().setReport(report).build());

    assertThat(read.releases().handlesRequests()).isTrue();
    assertThat(read.releases().releasing())
        .extracting(each -> each.cause().name())
        .containsExactly("LEFT", "HANDOVER_ABORTED");
    assertThat(read.releases().forced())
        .containsEntry(new FromAgent.SlotEpoch(0, 6), "x".repeat(512));
    assertThat(read.lapsed().get(0).cause().name()).isEqualTo("SERVICE_FAILED");

    report.addReleasing(Lapse.newBuilder().setCause(LapseCause.LAPSE_CAUSE_DEADLINE));
    assertThatThrownBy(
            () -> AgentMessageCodec.decode(AgentMessage.newBuilder().setReport(report).build()))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("CLOSING or RESIGNED");
  }
}
