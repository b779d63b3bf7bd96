package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.disk.v1.AcknowledgeCommand;
import io.baton.disk.v1.DrainHostCommand;
import io.baton.disk.v1.DrainMemberCommand;
import io.baton.disk.v1.DrainZoneCommand;
import io.baton.disk.v1.FailoverCommand;
import io.baton.disk.v1.ForgetAbsentCommand;
import io.baton.disk.v1.ForgetReplicaCommand;
import io.baton.disk.v1.HandoverSelection;
import io.baton.disk.v1.LogRequest;
import io.baton.disk.v1.PauseCommand;
import io.baton.disk.v1.ResumeCommand;
import io.baton.disk.v1.RevokeCommand;
import io.baton.disk.v1.StartReplicaTaskCommand;
import io.baton.disk.v1.SwitchoverCommand;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes operator commands in log requests. */
record OperatorCommandCodec(LogRequest.Builder request)
    implements OperatorCommand.Handler<LogRequest.Builder> {

  @Override
  public LogRequest.Builder switchover(OperatorCommand.Switchover command) {
    return request.setSwitchover(
        SwitchoverCommand.newBuilder()
            .setGroup(command.group())
            .setSlot(command.slot())
            .setFrom(command.from())
            .setTo(command.to())
            .setWaitMillis(command.waitMillis())
            .setForce(command.force()));
  }

  @Override
  public LogRequest.Builder failover(OperatorCommand.Failover command) {
    return request.setFailover(
        FailoverCommand.newBuilder()
            .setGroup(command.group())
            .setSlot(command.slot())
            .setTo(command.to())
            .setHolderIsDead(command.holderIsDead())
            .setAcceptDataLoss(command.acceptDataLoss()));
  }

  @Override
  public LogRequest.Builder revoke(OperatorCommand.Revoke command) {
    return request.setRevoke(
        RevokeCommand.newBuilder()
            .setGroup(command.group())
            .setSlot(command.slot())
            .setFrom(command.from()));
  }

  @Override
  public LogRequest.Builder drainMember(OperatorCommand.DrainMember command) {
    return request.setDrainMember(
        DrainMemberCommand.newBuilder()
            .setGroup(command.group())
            .setMember(command.member())
            .setDrained(command.drained())
            .setMillis(command.millis()));
  }

  @Override
  public LogRequest.Builder drainHost(OperatorCommand.DrainHost command) {
    return request.setDrainHost(
        DrainHostCommand.newBuilder()
            .setHost(command.host())
            .setDrained(command.drained())
            .setParallel(command.parallel())
            .setMillis(command.millis()));
  }

  @Override
  public LogRequest.Builder drainZone(OperatorCommand.DrainZone command) {
    return request.setDrainZone(
        DrainZoneCommand.newBuilder()
            .setZone(command.zone())
            .setDrained(command.drained())
            .setParallel(command.parallel())
            .setMillis(command.millis()));
  }

  @Override
  public LogRequest.Builder pause(OperatorCommand.Pause command) {
    return request.setPause(
        PauseCommand.newBuilder().setGroup(command.group()).setMillis(command.millis()));
  }

  @Override
  public LogRequest.Builder resume(OperatorCommand.Resume command) {
    return request.setResume(ResumeCommand.newBuilder().setGroup(command.group()));
  }

  @Override
  public LogRequest.Builder acknowledge(OperatorCommand.Acknowledge command) {
    return request.setAcknowledge(AcknowledgeCommand.newBuilder().setGroup(command.group()));
  }

  @Override
  public LogRequest.Builder startReplicaTask(OperatorCommand.StartReplicaTask command) {
    return request.setStartReplicaTask(
        StartReplicaTaskCommand.newBuilder()
            .setGroup(command.group())
            .setMember(command.member())
            .setKind(StoredReplicationCodec.TASK_KIND.encode(command.kind())));
  }

  @Override
  public LogRequest.Builder forgetReplica(OperatorCommand.ForgetReplica command) {
    return request.setForgetReplica(
        ForgetReplicaCommand.newBuilder().setGroup(command.group()).setMember(command.member()));
  }

  @Override
  public LogRequest.Builder forgetAbsent(OperatorCommand.ForgetAbsent command) {
    return request.setForgetAbsent(
        ForgetAbsentCommand.newBuilder()
            .setGroup(command.group())
            .setMinAbsentMillis(command.minAbsentMillis()));
  }

  @Override
  public LogRequest.Builder forceHandover(OperatorCommand.ForceHandover command) {
    return request.setForceHandover(encode(command.selector()));
  }

  @Override
  public LogRequest.Builder abortHandover(OperatorCommand.AbortHandover command) {
    return request.setAbortHandover(encode(command.selector()));
  }

  private static HandoverSelection.Builder encode(HandoverSelector selector) {
    HandoverSelection.Builder selection = HandoverSelection.newBuilder();
    return switch (selector) {
      case HandoverSelector.OfSlot slot -> selection.setGroup(slot.group()).setSlot(slot.slot());
      case HandoverSelector.OfMember member ->
          selection.setGroup(member.group()).setMember(member.member());
      case HandoverSelector.OfZone zone -> selection.setZone(zone.zone());
      case HandoverSelector.OfHost host -> selection.setHost(host.host());
    };
  }

  private static HandoverSelector selector(HandoverSelection selection)
      throws CorruptDataException {
    return switch (selection.getLeasesCase()) {
      case SLOT -> new HandoverSelector.OfSlot(selection.getGroup(), selection.getSlot());
      case MEMBER -> new HandoverSelector.OfMember(selection.getGroup(), selection.getMember());
      case HOST -> new HandoverSelector.OfHost(selection.getHost());
      case ZONE -> new HandoverSelector.OfZone(selection.getZone());
      case LEASES_NOT_SET ->
          throw new CorruptDataException(
              "invalid handover command: no slot, member, host or zone is set");
    };
  }

  /** Returns the request's operator command, or null if it has another kind of command. */
  static @Nullable Command decode(LogRequest request) throws CorruptDataException {
    return switch (request.getCommandCase()) {
      case SWITCHOVER -> {
        var c = request.getSwitchover();
        yield new OperatorCommand.Switchover(
            c.getGroup(), c.getSlot(), c.getFrom(), c.getTo(), c.getWaitMillis(), c.getForce());
      }
      case FAILOVER -> {
        var c = request.getFailover();
        yield new OperatorCommand.Failover(
            c.getGroup(), c.getSlot(), c.getTo(), c.getHolderIsDead(), c.getAcceptDataLoss());
      }
      case REVOKE -> {
        var c = request.getRevoke();
        yield new OperatorCommand.Revoke(c.getGroup(), c.getSlot(), c.getFrom());
      }
      case DRAIN_MEMBER -> {
        var c = request.getDrainMember();
        yield new OperatorCommand.DrainMember(
            c.getGroup(), c.getMember(), c.getDrained(), c.getMillis());
      }
      case DRAIN_HOST -> {
        var c = request.getDrainHost();
        yield new OperatorCommand.DrainHost(
            c.getHost(), c.getDrained(), c.getMillis(), c.getParallel());
      }
      case DRAIN_ZONE -> {
        var c = request.getDrainZone();
        yield new OperatorCommand.DrainZone(
            c.getZone(), c.getDrained(), c.getMillis(), c.getParallel());
      }
      case PAUSE ->
          new OperatorCommand.Pause(request.getPause().getGroup(), request.getPause().getMillis());
      case RESUME -> new OperatorCommand.Resume(request.getResume().getGroup());
      case ACKNOWLEDGE -> new OperatorCommand.Acknowledge(request.getAcknowledge().getGroup());
      case START_REPLICA_TASK -> {
        var c = request.getStartReplicaTask();
        yield new OperatorCommand.StartReplicaTask(
            c.getGroup(), c.getMember(), StoredReplicationCodec.TASK_KIND.decode(c.getKind()));
      }
      case FORGET_REPLICA ->
          new OperatorCommand.ForgetReplica(
              request.getForgetReplica().getGroup(), request.getForgetReplica().getMember());
      case FORGET_ABSENT ->
          new OperatorCommand.ForgetAbsent(
              request.getForgetAbsent().getGroup(), request.getForgetAbsent().getMinAbsentMillis());
      case FORCE_HANDOVER ->
          new OperatorCommand.ForceHandover(selector(request.getForceHandover()));
      case ABORT_HANDOVER ->
          new OperatorCommand.AbortHandover(selector(request.getAbortHandover()));
      default -> null;
    };
  }
}
