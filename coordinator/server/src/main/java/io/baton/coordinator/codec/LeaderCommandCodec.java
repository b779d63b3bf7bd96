package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.disk.v1.DisconnectedCommand;
import io.baton.disk.v1.ExpireCommand;
import io.baton.disk.v1.ExpireSessionCommand;
import io.baton.disk.v1.ForceFreeCommand;
import io.baton.disk.v1.ForgetCommand;
import io.baton.disk.v1.LogRequest;
import io.baton.disk.v1.ReleaseOverdueCommand;
import io.baton.disk.v1.SettleCommand;
import io.baton.disk.v1.SuspectSelfCommand;
import io.baton.disk.v1.TakeoverCommand;
import io.baton.disk.v1.WaitOverCommand;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the commands of leader tasks in log requests. */
final class LeaderCommandCodec {
  private LeaderCommandCodec() {}

  /** Adds a command to a log request. */
  static LogRequest.Builder encode(LeaderCommand command, LogRequest.Builder request) {
    return switch (command) {
      case LeaderCommand.SuspectSelf c ->
          request.setSuspectSelf(
              SuspectSelfCommand.newBuilder()
                  .setCoordinator(c.coordinator())
                  .setTerm(c.term())
                  .setLost(c.lost())
                  .setRenewed(c.renewed()));
      case LeaderCommand.Settle c ->
          request.setSettle(
              SettleCommand.newBuilder().setGroup(c.group()).setSpecRevision(c.specRevision()));
      case LeaderCommand.Expire c ->
          request.setExpire(
              ExpireCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setRenewalNumber(c.renewalNumber())
                  .setSpecRevision(c.specRevision())
                  .setSilentMillis(c.silentMillis()));
      case LeaderCommand.ExpireSession c ->
          request.setExpireSession(
              ExpireSessionCommand.newBuilder()
                  .setSession(c.session())
                  .setRenewalNumber(c.renewalNumber()));
      case LeaderCommand.Takeover c ->
          request.setTakeover(
              TakeoverCommand.newBuilder()
                  .setSession(c.session())
                  .setRenewalNumber(c.renewalNumber()));
      case LeaderCommand.ForceFree c ->
          request.setForceFree(
              ForceFreeCommand.newBuilder()
                  .setGroup(c.group())
                  .setSlot(c.slot())
                  .setEpoch(c.epoch())
                  .setRevokedRevision(c.revokedRevision())
                  .setSpecRevision(c.specRevision()));
      case LeaderCommand.Disconnected c ->
          request.setDisconnected(
              DisconnectedCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setRenewalNumber(c.renewalNumber())
                  .setSpecRevision(c.specRevision())
                  .setSilentMillis(c.silentMillis()));
      case LeaderCommand.WaitOver c ->
          request.setWaitOver(
              WaitOverCommand.newBuilder()
                  .setGroup(c.group())
                  .setKind(SharedTypeCodec.WAIT.encode(c.kind()))
                  .setNumber(c.number())
                  .setRevision(c.revision()));
      case LeaderCommand.Forget c ->
          request.setForget(
              ForgetCommand.newBuilder().setGroup(c.group()).setPageRevision(c.pageRevision()));
      case LeaderCommand.ReleaseOverdue c ->
          request.setReleaseOverdue(
              ReleaseOverdueCommand.newBuilder()
                  .setGroup(c.group())
                  .setSlot(c.slot())
                  .setWaitRevision(c.waitRevision())
                  .setSpecRevision(c.specRevision())
                  .setAwaitsStop(c.awaitsStop()));
      case LeaderCommand.Sweep c -> request.setSweep(c.hour());
    };
  }

  /** Returns the request's leader command, or null if it has another kind of command. */
  static @Nullable Command decode(LogRequest request) throws CorruptDataException {
    return switch (request.getCommandCase()) {
      case SUSPECT_SELF -> {
        var c = request.getSuspectSelf();
        yield new LeaderCommand.SuspectSelf(
            c.getCoordinator(), c.getTerm(), c.getLost(), c.getRenewed());
      }
      case SETTLE -> {
        var c = request.getSettle();
        yield new LeaderCommand.Settle(c.getGroup(), c.getSpecRevision());
      }
      case EXPIRE -> {
        var c = request.getExpire();
        yield new LeaderCommand.Expire(
            c.getSession(),
            c.getGroup(),
            c.getRenewalNumber(),
            c.getSpecRevision(),
            c.getSilentMillis());
      }
      case EXPIRE_SESSION -> {
        var c = request.getExpireSession();
        yield new LeaderCommand.ExpireSession(c.getSession(), c.getRenewalNumber());
      }
      case TAKEOVER -> {
        var c = request.getTakeover();
        yield new LeaderCommand.Takeover(c.getSession(), c.getRenewalNumber());
      }
      case FORCE_FREE -> {
        var c = request.getForceFree();
        yield new LeaderCommand.ForceFree(
            c.getGroup(), c.getSlot(), c.getEpoch(), c.getRevokedRevision(), c.getSpecRevision());
      }
      case DISCONNECTED -> {
        var c = request.getDisconnected();
        yield new LeaderCommand.Disconnected(
            c.getSession(),
            c.getGroup(),
            c.getRenewalNumber(),
            c.getSpecRevision(),
            c.getSilentMillis());
      }
      case WAIT_OVER -> {
        var c = request.getWaitOver();
        yield new LeaderCommand.WaitOver(
            c.getGroup(), SharedTypeCodec.WAIT.decode(c.getKind()), c.getNumber(), c.getRevision());
      }
      case FORGET ->
          new LeaderCommand.Forget(
              request.getForget().getGroup(), request.getForget().getPageRevision());
      case RELEASE_OVERDUE -> {
        var c = request.getReleaseOverdue();
        yield new LeaderCommand.ReleaseOverdue(
            c.getGroup(), c.getSlot(), c.getWaitRevision(), c.getSpecRevision(), c.getAwaitsStop());
      }
      case SWEEP -> new LeaderCommand.Sweep(request.getSweep());
      default -> null;
    };
  }
}
