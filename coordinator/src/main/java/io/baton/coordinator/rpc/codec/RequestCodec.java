package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.JobCommand;
import io.baton.coordinator.state.command.LockCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.DeleteJobRequest;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.ForgetAbsentRequest;
import io.baton.proto.v1.ForgetReplicaRequest;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.ReleaseLockRequest;
import io.baton.proto.v1.ResumeJobRequest;
import io.baton.proto.v1.RevokeRequest;
import io.baton.proto.v1.RunJobRequest;
import io.baton.proto.v1.StartReplicaTaskRequest;
import io.baton.proto.v1.SuspendJobRequest;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.UpdateGroupRequest;
import java.util.UUID;

/** Validates admin requests and converts them to commands. */
public final class RequestCodec {
  private RequestCodec() {}

  public static CommandRequest create(CreateGroupRequest request) {
    String name = FieldValidation.name("name", request.getName());
    GroupSpec spec = SpecCodec.decode(request.getSpec(), GroupSpec.DEFAULT);
    return request(request.getId(), request.getActor(), new GroupCommand.CreateGroup(name, spec));
  }

  /**
   * Decodes a group update. Fields that the request leaves unset keep their values from the current
   * spec.
   */
  public static CommandRequest update(
      UpdateGroupRequest request, GroupSpec current, long ifRevision) {
    String name = FieldValidation.name("name", request.getName());
    GroupSpec spec = SpecCodec.decode(request.getSpec(), current);
    return request(
        request.getId(), request.getActor(), new GroupCommand.UpdateGroup(name, spec, ifRevision));
  }

  public static CommandRequest delete(DeleteGroupRequest request) {
    String name = FieldValidation.name("name", request.getName());
    long ifRevision = FieldValidation.number("if_revision", request.getIfRevision());
    return request(
        request.getId(), request.getActor(), new GroupCommand.DeleteGroup(name, ifRevision));
  }

  public static CommandRequest switchover(SwitchoverRequest request) {
    OperatorCommand.Switchover command =
        new OperatorCommand.Switchover(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.number("slot", request.getSlot()),
            FieldValidation.nameOrEmpty("from", request.getFrom()),
            FieldValidation.nameOrEmpty("to", request.getTo()),
            FieldValidation.number("wait_millis", request.getWaitMillis()),
            request.getForce());
    return request(request.getId(), request.getActor(), command);
  }

  public static CommandRequest failover(FailoverRequest request) {
    OperatorCommand.Failover command =
        new OperatorCommand.Failover(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.number("slot", request.getSlot()),
            FieldValidation.nameOrEmpty("to", request.getTo()),
            request.getHolderIsDead(),
            request.getAcceptDataLoss());
    return request(request.getId(), request.getActor(), command);
  }

  public static CommandRequest revoke(RevokeRequest request) {
    OperatorCommand.Revoke command =
        new OperatorCommand.Revoke(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.number("slot", request.getSlot()),
            FieldValidation.nameOrEmpty("from", request.getFrom()));
    return request(request.getId(), request.getActor(), command);
  }

  public static CommandRequest drain(DrainRequest request) {
    return request(request.getId(), request.getActor(), DrainCodec.command(request));
  }

  public static CommandRequest forgetAbsent(ForgetAbsentRequest request) {
    return request(
        request.getId(),
        request.getActor(),
        new OperatorCommand.ForgetAbsent(
            FieldValidation.nameOrEmpty("group", request.getGroup()),
            FieldValidation.number("min_absent_millis", request.getMinAbsentMillis())));
  }

  public static CommandRequest force(ForceHandoverRequest request) {
    return request(
        request.getId(),
        request.getActor(),
        new OperatorCommand.ForceHandover(selector(request.getSelector())));
  }

  public static CommandRequest abort(AbortHandoverRequest request) {
    return request(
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

  public static CommandRequest deleteJob(DeleteJobRequest request) {
    return request(
        request.getId(),
        request.getActor(),
        new JobCommand.DeleteJob(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.requiredText("name", request.getName())));
  }

  public static CommandRequest runJob(RunJobRequest request) {
    return request(
        request.getId(),
        request.getActor(),
        new JobCommand.RunJob(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.requiredText("name", request.getName())));
  }

  public static CommandRequest suspendJob(SuspendJobRequest request) {
    return request(
        request.getId(),
        request.getActor(),
        new JobCommand.SuspendJob(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.requiredText("name", request.getName()),
            true));
  }

  public static CommandRequest resumeJob(ResumeJobRequest request) {
    return request(
        request.getId(),
        request.getActor(),
        new JobCommand.SuspendJob(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.requiredText("name", request.getName()),
            false));
  }

  public static CommandRequest releaseLock(ReleaseLockRequest request) {
    return request(
        request.getId(),
        request.getActor(),
        new LockCommand.RevokeLock(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.requiredText("name", request.getName())));
  }

  public static CommandRequest pause(PauseRequest request) {
    String group = FieldValidation.nameOrEmpty("group", request.getGroup());
    long millis = FieldValidation.number("millis", request.getMillis());
    if (request.getResume() && millis != 0) {
      throw InvalidRequestException.field(
          "millis", "can be set only when pausing, not when resuming");
    }
    return request(
        request.getId(),
        request.getActor(),
        request.getResume()
            ? new OperatorCommand.Resume(group)
            : new OperatorCommand.Pause(group, millis));
  }

  public static CommandRequest acknowledge(AcknowledgeRequest request) {
    return request(
        request.getId(),
        request.getActor(),
        new OperatorCommand.Acknowledge(FieldValidation.name("group", request.getGroup())));
  }

  public static CommandRequest startReplicaTask(StartReplicaTaskRequest request) {
    return request(
        request.getId(),
        request.getActor(),
        new OperatorCommand.StartReplicaTask(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.name("member", request.getMember()),
            ReplicaDetailsCodec.decode(request.getKind())
                .orElseThrow(
                    () -> InvalidRequestException.field("kind", "must be RESTART or RECLONE"))));
  }

  public static CommandRequest forgetReplica(ForgetReplicaRequest request) {
    return request(
        request.getId(),
        request.getActor(),
        new OperatorCommand.ForgetReplica(
            FieldValidation.name("group", request.getGroup()),
            FieldValidation.name("member", request.getMember())));
  }

  /**
   * Decodes the coordinator to add. Its directory id is left empty, because the leader fetches it
   * from that coordinator.
   */
  public static CoordinatorInfo coordinator(AddCoordinatorRequest request) {
    return new CoordinatorInfo(
        FieldValidation.name("id", request.getId()),
        "",
        FieldValidation.address("api_address", request.getApiAddress()),
        FieldValidation.address("raft_address", request.getRaftAddress()),
        FieldValidation.addressOrEmpty("http_address", request.getHttpAddress()),
        false);
  }

  public static Actor actor(io.baton.proto.v1.Actor actor) {
    return new Actor(
        FieldValidation.text("actor.name", actor.getName(), StateLimits.MAX_TEXT_CHARS),
        FieldValidation.text("actor.reason", actor.getReason(), FieldValidation.MAX_REASON_CHARS));
  }

  private static CommandRequest request(
      io.baton.proto.v1.RequestId id, io.baton.proto.v1.Actor actor, Command command) {
    return new CommandRequest(id(id), actor(actor), command);
  }

  /** Decodes a request id, which identifies a command across its retries. */
  public static RequestId id(io.baton.proto.v1.RequestId id) {
    String client = uuid("id.client", id.getClient());
    long sequence = FieldValidation.positive("id.sequence", id.getSequence());
    long answeredBelow = FieldValidation.number("id.answered_below", id.getAnsweredBelow());
    if (answeredBelow > sequence) {
      throw InvalidRequestException.field(
          "id.answered_below", "must not be greater than id.sequence");
    }
    return new RequestId(
        client,
        sequence,
        FieldValidation.number("id.base_revision", id.getBaseRevision()),
        answeredBelow);
  }

  private static String uuid(String field, String value) {
    FieldValidation.requiredText(field, value);
    try {
      return UUID.fromString(value).toString();
    } catch (IllegalArgumentException e) {
      throw InvalidRequestException.field(field, "is not a UUID");
    }
  }
}
