package io.baton.coordinator.rpc.admin;

import static io.baton.coordinator.rpc.auth.AuthInterceptor.scope;
import static io.baton.coordinator.rpc.codec.RequestCodec.commandRequest;

import io.baton.coordinator.rpc.auth.AccessRule;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.query.LeaseQueries;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Account.Role;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.AcknowledgeResponse;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.FailoverResponse;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.ForceHandoverResponse;
import io.baton.proto.v1.GetMoveRequest;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.PauseResponse;
import io.baton.proto.v1.RevokeRequest;
import io.baton.proto.v1.RevokeResponse;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.util.List;

/** The admin calls that list and move leases, and that control automatic failover. */
final class HandoverCalls {
  static final List<AdminCall<?, ?>> ALL =
      List.of(
          new AdminCall<>(
              AdminServiceGrpc.getListLeasesMethod(),
              AccessRule.filtered(Role.VIEWER, ListLeasesRequest::getGroup),
              (backend, request, out) ->
                  backend.readGroup(
                      request.getLocal(),
                      request.getGroup(),
                      new LeaseQueries().list(request, scope()),
                      out)),
          AdminCall.command(
              AdminServiceGrpc.getSwitchoverMethod(),
              AccessRule.group(Role.OPERATOR, SwitchoverRequest::getGroup),
              HandoverCalls::switchover,
              HandoverCalls::switchoverResponse),
          new AdminCall<>(
              AdminServiceGrpc.getGetMoveMethod(),
              AccessRule.filtered(Role.VIEWER, GetMoveRequest::getGroup),
              (backend, request, out) ->
                  backend.read(false, backend.moves().move(request, scope()), out)),
          AdminCall.command(
              AdminServiceGrpc.getFailoverMethod(),
              AccessRule.group(Role.OPERATOR, FailoverRequest::getGroup),
              HandoverCalls::failover,
              applied -> FailoverResponse.newBuilder().setRevision(applied.revision()).build()),
          AdminCall.command(
              AdminServiceGrpc.getRevokeMethod(),
              AccessRule.group(Role.OPERATOR, RevokeRequest::getGroup),
              HandoverCalls::revoke,
              HandoverCalls::revokeResponse),
          AdminCall.command(
              AdminServiceGrpc.getForceHandoverMethod(),
              AccessRule.group(Role.OPERATOR, request -> groupOf(request.getSelector())),
              HandoverCalls::force,
              applied ->
                  ForceHandoverResponse.newBuilder()
                      .setRevision(applied.revision())
                      .setForced(handoversChanged(applied))
                      .build()),
          AdminCall.command(
              AdminServiceGrpc.getAbortHandoverMethod(),
              AccessRule.group(Role.OPERATOR, request -> groupOf(request.getSelector())),
              HandoverCalls::abort,
              applied ->
                  AbortHandoverResponse.newBuilder()
                      .setRevision(applied.revision())
                      .setAborted(handoversChanged(applied))
                      .build()),
          AdminCall.command(
              AdminServiceGrpc.getPauseMethod(),
              AccessRule.group(Role.OPERATOR, PauseRequest::getGroup),
              HandoverCalls::pause,
              applied -> PauseResponse.newBuilder().setRevision(applied.revision()).build()),
          AdminCall.command(
              AdminServiceGrpc.getAcknowledgeMethod(),
              AccessRule.group(Role.OPERATOR, AcknowledgeRequest::getGroup),
              HandoverCalls::acknowledge,
              applied -> AcknowledgeResponse.newBuilder().setRevision(applied.revision()).build()));

  private HandoverCalls() {}

  static CommandRequest switchover(SwitchoverRequest request) {
    OperatorCommand.Switchover command =
        new OperatorCommand.Switchover(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.number("slot", request.getSlot()),
            FieldValidation.nameOrEmpty("from", request.getFrom()),
            FieldValidation.nameOrEmpty("to", request.getTo()),
            FieldValidation.number("wait_millis", request.getWaitMillis()),
            request.getForce());
    return commandRequest(request.getId(), request.getActor(), command);
  }

  private static SwitchoverResponse switchoverResponse(Outcome.Applied applied) {
    SwitchoverResponse.Builder response =
        SwitchoverResponse.newBuilder().setRevision(applied.revision());
    if (applied.result() instanceof Outcome.HandoverBegun begun) {
      response
          .setRevision(begun.revokedRevision())
          .setFrom(begun.from())
          .setTo(begun.to())
          .setEpoch(begun.epoch());
    }
    return response.build();
  }

  static CommandRequest failover(FailoverRequest request) {
    OperatorCommand.Failover command =
        new OperatorCommand.Failover(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.number("slot", request.getSlot()),
            FieldValidation.nameOrEmpty("to", request.getTo()),
            request.getHolderIsDead(),
            request.getAcceptDataLoss());
    return commandRequest(request.getId(), request.getActor(), command);
  }

  static CommandRequest revoke(RevokeRequest request) {
    OperatorCommand.Revoke command =
        new OperatorCommand.Revoke(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.number("slot", request.getSlot()),
            FieldValidation.nameOrEmpty("from", request.getFrom()));
    return commandRequest(request.getId(), request.getActor(), command);
  }

  private static RevokeResponse revokeResponse(Outcome.Applied applied) {
    RevokeResponse.Builder response = RevokeResponse.newBuilder().setRevision(applied.revision());
    if (applied.result() instanceof Outcome.HandoverBegun begun) {
      response.setRevision(begun.revokedRevision()).setFrom(begun.from()).setEpoch(begun.epoch());
    }
    return response.build();
  }

  private static CommandRequest force(ForceHandoverRequest request) {
    return commandRequest(
        request.getId(),
        request.getActor(),
        new OperatorCommand.ForceHandover(selector(request.getSelector())));
  }

  private static CommandRequest abort(AbortHandoverRequest request) {
    return commandRequest(
        request.getId(),
        request.getActor(),
        new OperatorCommand.AbortHandover(selector(request.getSelector())));
  }

  private static HandoverSelector selector(io.baton.proto.v1.HandoverSelector selector) {
    return switch (selector.getLeasesCase()) {
      case SLOT ->
          new HandoverSelector.OfSlot(
              FieldValidation.name("selector.slot.group", selector.getSlot().getGroup()),
              FieldValidation.number("selector.slot.slot", selector.getSlot().getSlot()));
      case MEMBER ->
          new HandoverSelector.OfMember(
              FieldValidation.name("selector.member.group", selector.getMember().getGroup()),
              FieldValidation.name("selector.member.member", selector.getMember().getMember()));
      case HOST ->
          new HandoverSelector.OfHost(
              FieldValidation.requiredText("selector.host", selector.getHost()));
      case ZONE ->
          new HandoverSelector.OfZone(
              FieldValidation.requiredText("selector.zone", selector.getZone()));
      case LEASES_NOT_SET ->
          throw InvalidRequestException.field(
              "selector", "is missing; specify a slot, a member, a host or a zone");
    };
  }

  private static String groupOf(io.baton.proto.v1.HandoverSelector selector) {
    return selector.hasSlot() ? selector.getSlot().getGroup() : selector.getMember().getGroup();
  }

  private static int handoversChanged(Outcome.Applied applied) {
    return applied.result() instanceof Outcome.HandoversChanged changed ? changed.count() : 0;
  }

  static CommandRequest pause(PauseRequest request) {
    String group = FieldValidation.nameOrEmpty("group", request.getGroup());
    long millis = FieldValidation.number("millis", request.getMillis());
    if (request.getResume() && millis != 0) {
      throw InvalidRequestException.field(
          "millis", "can be set only when pausing, not when resuming");
    }
    return commandRequest(
        request.getId(),
        request.getActor(),
        request.getResume()
            ? new OperatorCommand.Resume(group)
            : new OperatorCommand.Pause(group, millis));
  }

  static CommandRequest acknowledge(AcknowledgeRequest request) {
    return commandRequest(
        request.getId(),
        request.getActor(),
        new OperatorCommand.Acknowledge(FieldValidation.name("group", request.getGroup())));
  }
}
