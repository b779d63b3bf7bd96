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
final class OperatorCommandCodec {
  private OperatorCommandCodec() {}

  /** Adds a command to a log request. */
  static LogRequest.Builder encode(OperatorCommand command, LogRequest.Builder request) {
    return switch (command) {
      case OperatorCommand.Switchover c ->
          request.setSwitchover(
              SwitchoverCommand.newBuilder()
                  .setGroup(c.group())
                  .setSlot(c.slot())
                  .setFrom(c.from())
                  .setTo(c.to())
                  .setWaitMillis(c.waitMillis())
                  .setForce(c.force()));
      case OperatorCommand.Failover c ->
          request.setFailover(
              FailoverCommand.newBuilder()
                  .setGroup(c.group())
                  .setSlot(c.slot())
                  .setTo(c.to())
                  .setHolderIsDead(c.holderIsDead())
                  .setAcceptDataLoss(c.acceptDataLoss()));
      case OperatorCommand.Revoke c ->
          request.setRevoke(
              RevokeCommand.newBuilder().setGroup(c.group()).setSlot(c.slot()).setFrom(c.from()));
      case OperatorCommand.DrainMember c ->
          request.setDrainMember(
              DrainMemberCommand.newBuilder()
                  .setGroup(c.group())
                  .setMember(c.member())
                  .setDrained(c.drained())
                  .setMillis(c.millis()));
      case OperatorCommand.DrainHost c ->
          request.setDrainHost(
              DrainHostCommand.newBuilder()
                  .setHost(c.host())
                  .setDrained(c.drained())
                  .setParallel(c.parallel())
                  .setMillis(c.millis()));
      case OperatorCommand.DrainZone c ->
          request.setDrainZone(
              DrainZoneCommand.newBuilder()
                  .setZone(c.zone())
                  .setDrained(c.drained())
                  .setParallel(c.parallel())
                  .setMillis(c.millis()));
      case OperatorCommand.Pause c ->
          request.setPause(PauseCommand.newBuilder().setGroup(c.group()).setMillis(c.millis()));
      case OperatorCommand.Resume c ->
          request.setResume(ResumeCommand.newBuilder().setGroup(c.group()));
      case OperatorCommand.Acknowledge c ->
          request.setAcknowledge(AcknowledgeCommand.newBuilder().setGroup(c.group()));
      case OperatorCommand.StartReplicaTask c ->
          request.setStartReplicaTask(
              StartReplicaTaskCommand.newBuilder()
                  .setGroup(c.group())
                  .setMember(c.member())
                  .setKind(StoredReplicationCodec.TASK_KIND.encode(c.kind())));
      case OperatorCommand.ForgetReplica c ->
          request.setForgetReplica(
              ForgetReplicaCommand.newBuilder().setGroup(c.group()).setMember(c.member()));
      case OperatorCommand.ForgetAbsent c ->
          request.setForgetAbsent(
              ForgetAbsentCommand.newBuilder()
                  .setGroup(c.group())
                  .setMinAbsentMillis(c.minAbsentMillis()));
      case OperatorCommand.ForceHandover c -> request.setForceHandover(encode(c.selector()));
      case OperatorCommand.AbortHandover c -> request.setAbortHandover(encode(c.selector()));
    };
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
