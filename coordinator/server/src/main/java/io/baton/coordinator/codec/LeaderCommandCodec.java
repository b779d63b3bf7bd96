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
record LeaderCommandCodec(LogRequest.Builder request)
    implements LeaderCommand.Handler<LogRequest.Builder> {

  @Override
  public LogRequest.Builder suspectSelf(LeaderCommand.SuspectSelf command) {
    return request.setSuspectSelf(
        SuspectSelfCommand.newBuilder()
            .setCoordinator(command.coordinator())
            .setTerm(command.term())
            .setLost(command.lost())
            .setRenewed(command.renewed()));
  }

  @Override
  public LogRequest.Builder settle(LeaderCommand.Settle command) {
    return request.setSettle(
        SettleCommand.newBuilder()
            .setGroup(command.group())
            .setSpecRevision(command.specRevision()));
  }

  @Override
  public LogRequest.Builder expire(LeaderCommand.Expire command) {
    return request.setExpire(
        ExpireCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setRenewalNumber(command.renewalNumber())
            .setSpecRevision(command.specRevision())
            .setSilentMillis(command.silentMillis()));
  }

  @Override
  public LogRequest.Builder expireSession(LeaderCommand.ExpireSession command) {
    return request.setExpireSession(
        ExpireSessionCommand.newBuilder()
            .setSession(command.session())
            .setRenewalNumber(command.renewalNumber()));
  }

  @Override
  public LogRequest.Builder takeover(LeaderCommand.Takeover command) {
    return request.setTakeover(
        TakeoverCommand.newBuilder()
            .setSession(command.session())
            .setRenewalNumber(command.renewalNumber()));
  }

  @Override
  public LogRequest.Builder forceFree(LeaderCommand.ForceFree command) {
    return request.setForceFree(
        ForceFreeCommand.newBuilder()
            .setGroup(command.group())
            .setSlot(command.slot())
            .setEpoch(command.epoch())
            .setRevokedRevision(command.revokedRevision())
            .setSpecRevision(command.specRevision()));
  }

  @Override
  public LogRequest.Builder disconnected(LeaderCommand.Disconnected command) {
    return request.setDisconnected(
        DisconnectedCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setRenewalNumber(command.renewalNumber())
            .setSpecRevision(command.specRevision())
            .setSilentMillis(command.silentMillis()));
  }

  @Override
  public LogRequest.Builder waitOver(LeaderCommand.WaitOver command) {
    return request.setWaitOver(
        WaitOverCommand.newBuilder()
            .setGroup(command.group())
            .setKind(SharedTypeCodec.WAIT.encode(command.kind()))
            .setNumber(command.number())
            .setRevision(command.revision()));
  }

  @Override
  public LogRequest.Builder forget(LeaderCommand.Forget command) {
    return request.setForget(
        ForgetCommand.newBuilder()
            .setGroup(command.group())
            .setPageRevision(command.pageRevision()));
  }

  @Override
  public LogRequest.Builder releaseOverdue(LeaderCommand.ReleaseOverdue command) {
    return request.setReleaseOverdue(
        ReleaseOverdueCommand.newBuilder()
            .setGroup(command.group())
            .setSlot(command.slot())
            .setWaitRevision(command.waitRevision())
            .setSpecRevision(command.specRevision())
            .setAwaitsStop(command.awaitsStop()));
  }

  @Override
  public LogRequest.Builder sweep(LeaderCommand.Sweep command) {
    return request.setSweep(command.hour());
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
