package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaseClaim;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.disk.v1.AcknowledgePeersCommand;
import io.baton.disk.v1.ClaimLeaseCommand;
import io.baton.disk.v1.CloseSessionCommand;
import io.baton.disk.v1.EnableReleaseRequestsCommand;
import io.baton.disk.v1.EndPromisesCommand;
import io.baton.disk.v1.JoinCommand;
import io.baton.disk.v1.LapsedCommand;
import io.baton.disk.v1.LeaveCommand;
import io.baton.disk.v1.LogRequest;
import io.baton.disk.v1.OpenSessionCommand;
import io.baton.disk.v1.ProposeInSyncCommand;
import io.baton.disk.v1.ReportPromisesCommand;
import io.baton.disk.v1.ReportReplicaCommand;
import io.baton.disk.v1.ReturnsCommand;
import io.baton.disk.v1.SetObstacleCommand;
import io.baton.disk.v1.SetReadinessCommand;
import io.baton.disk.v1.StartedCommand;
import io.baton.disk.v1.StoppedCommand;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes agent commands in log requests. */
record AgentCommandCodec(LogRequest.Builder request)
    implements AgentCommand.Handler<LogRequest.Builder> {

  @Override
  public LogRequest.Builder openSession(AgentCommand.OpenSession command) {
    return request.setOpenSession(
        OpenSessionCommand.newBuilder()
            .setAgent(command.agent())
            .setAccount(command.account())
            .setForOneCommand(command.forOneCommand()));
  }

  @Override
  public LogRequest.Builder closeSession(AgentCommand.CloseSession command) {
    return request.setCloseSession(CloseSessionCommand.newBuilder().setSession(command.session()));
  }

  @Override
  public LogRequest.Builder join(AgentCommand.Join command) {
    return request.setJoin(encode(command));
  }

  @Override
  public LogRequest.Builder claimLease(AgentCommand.ClaimLease command) {
    LeaseClaim claim = command.claim();
    ClaimLeaseCommand.Builder stored =
        ClaimLeaseCommand.newBuilder()
            .setJoin(encode(command.join()))
            .setEpoch(claim.epoch())
            .setSeenRevision(claim.seenRevision());
    for (Peer peer : claim.peers()) {
      stored
          .addPeersBuilder()
          .setMember(peer.member())
          .setIncarnation(peer.incarnation())
          .setAddress(peer.address())
          .setDirectory(peer.directory());
    }
    if (claim.replica() != null) {
      stored.setReplica(StoredReplicationCodec.encode(claim.replica()));
    }
    return request.setClaimLease(stored);
  }

  @Override
  public LogRequest.Builder reportPromises(AgentCommand.ReportPromises command) {
    return request.setReportPromises(
        ReportPromisesCommand.newBuilder()
            .setGroup(command.group())
            .setMember(command.member())
            .setIncarnation(command.incarnation())
            .setValid(command.valid()));
  }

  @Override
  public LogRequest.Builder endPromises(AgentCommand.EndPromises command) {
    return request.setEndPromises(
        EndPromisesCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setJoinRevision(command.joinRevision()));
  }

  private static JoinCommand.Builder encode(AgentCommand.Join command) {
    return JoinCommand.newBuilder()
        .setSession(command.session())
        .setGroup(command.group())
        .setMember(command.member())
        .setIncarnation(command.incarnation())
        .setDirectory(command.directory())
        .addAllDeadIncarnations(command.deadIncarnations())
        .setAddress(command.address())
        .addAllMetadata(SharedTypeCodec.encode(command.metadata()))
        .setReadiness(SharedTypeCodec.READINESS.encode(command.readiness()))
        .setSite(SharedTypeCodec.encode(command.site()))
        .setSharesOut(command.sharesOut())
        .setRunsChecks(command.runsChecks())
        .setStoppedEpoch(command.stoppedEpoch())
        .setHandlesReleaseRequests(command.handlesReleaseRequests());
  }

  @Override
  public LogRequest.Builder leave(AgentCommand.Leave command) {
    return request.setLeave(
        LeaveCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setJoinRevision(command.joinRevision()));
  }

  @Override
  public LogRequest.Builder setReadiness(AgentCommand.SetReadiness command) {
    SetReadinessCommand.Builder stored =
        SetReadinessCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setJoinRevision(command.joinRevision())
            .setReadiness(SharedTypeCodec.READINESS.encode(command.readiness()))
            .setDetail(command.detail());
    Evidence evidence = command.evidence();
    if (evidence != null) {
      stored
          .setConditions(TakeoverCodec.encode(evidence.conditions()))
          .setRestarts(evidence.restarts())
          .setRestartDetail(evidence.restartDetail())
          .setStartMillis(evidence.startMillis());
    }
    return request.setSetReadiness(stored);
  }

  @Override
  public LogRequest.Builder setObstacle(AgentCommand.SetObstacle command) {
    SetObstacleCommand.Builder stored =
        SetObstacleCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setJoinRevision(command.joinRevision());
    Obstacle obstacle = command.obstacle();
    return request.setSetObstacle(
        obstacle == null ? stored : stored.setObstacle(TakeoverCodec.encode(obstacle)));
  }

  @Override
  public LogRequest.Builder returns(AgentCommand.Returns command) {
    return request.setReturns(
        ReturnsCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setJoinRevision(command.joinRevision()));
  }

  @Override
  public LogRequest.Builder started(AgentCommand.Started command) {
    return request.setStarted(
        StartedCommand.newBuilder()
            .setUnconfirmed(command.unconfirmed())
            .setSession(command.session())
            .setGroup(command.group())
            .setSlot(command.slot())
            .setEpoch(command.epoch()));
  }

  @Override
  public LogRequest.Builder lapsed(AgentCommand.Lapsed command) {
    return request.setLapsed(
        LapsedCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setSlot(command.slot())
            .setEpoch(command.epoch())
            .setCause(SharedTypeCodec.CAUSE.encode(command.cause()))
            .setDetail(command.detail()));
  }

  @Override
  public LogRequest.Builder stopped(AgentCommand.Stopped command) {
    StoppedCommand.Builder stopped =
        StoppedCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setSlot(command.slot())
            .setEpoch(command.epoch());
    StopRecord stop = command.stop();
    return request.setStopped(
        stop == null ? stopped : stopped.setStop(SharedTypeCodec.encode(stop)));
  }

  @Override
  public LogRequest.Builder enableReleaseRequests(AgentCommand.EnableReleaseRequests command) {
    return request.setEnableReleaseRequests(
        EnableReleaseRequestsCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setJoinRevision(command.joinRevision()));
  }

  @Override
  public LogRequest.Builder releasing(AgentCommand.Releasing command) {
    return request.setReleasing(
        LapsedCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setSlot(command.slot())
            .setEpoch(command.epoch())
            .setCause(SharedTypeCodec.CAUSE.encode(command.cause()))
            .setDetail(command.detail()));
  }

  @Override
  public LogRequest.Builder acknowledgePeers(AgentCommand.AcknowledgePeers command) {
    return request.setAcknowledgePeers(
        AcknowledgePeersCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setEpoch(command.epoch())
            .setRevision(command.revision()));
  }

  @Override
  public LogRequest.Builder reportReplica(AgentCommand.ReportReplica command) {
    MemberReadiness readiness = command.readiness();
    return request.setReportReplica(
        ReportReplicaCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setJoinRevision(command.joinRevision())
            .setReport(StoredReplicationCodec.encode(command.report()))
            .setReadinessValue(
                readiness == null ? 0 : SharedTypeCodec.READINESS.encode(readiness).getNumber())
            .setReadinessDetail(command.readinessDetail()));
  }

  @Override
  public LogRequest.Builder proposeInSync(AgentCommand.ProposeInSync command) {
    return request.setProposeInSync(
        ProposeInSyncCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setProposal(StoredReplicationCodec.encode(command.proposal())));
  }

  @Override
  public LogRequest.Builder reportCrash(AgentCommand.ReportCrash command) {
    return request.setReportCrash(command.agent());
  }

  /** Returns the request's agent command, or null if it has another kind of command. */
  static @Nullable Command decode(LogRequest request) throws CorruptDataException {
    return switch (request.getCommandCase()) {
      case OPEN_SESSION ->
          new AgentCommand.OpenSession(
              request.getOpenSession().getAgent(),
              request.getOpenSession().getAccount(),
              request.getOpenSession().getForOneCommand());
      case CLOSE_SESSION -> new AgentCommand.CloseSession(request.getCloseSession().getSession());
      case REPORT_CRASH -> new AgentCommand.ReportCrash(request.getReportCrash());
      case JOIN -> join(request.getJoin());
      case CLAIM_LEASE -> claim(request.getClaimLease());
      case REPORT_PROMISES -> {
        var c = request.getReportPromises();
        yield new AgentCommand.ReportPromises(
            c.getGroup(), c.getMember(), c.getIncarnation(), c.getValid());
      }
      case END_PROMISES -> {
        var c = request.getEndPromises();
        yield new AgentCommand.EndPromises(c.getSession(), c.getGroup(), c.getJoinRevision());
      }
      case LEAVE -> {
        var c = request.getLeave();
        yield new AgentCommand.Leave(c.getSession(), c.getGroup(), c.getJoinRevision());
      }
      case SET_READINESS -> {
        var c = request.getSetReadiness();
        yield new AgentCommand.SetReadiness(
            c.getSession(),
            c.getGroup(),
            c.getJoinRevision(),
            SharedTypeCodec.READINESS.decode(c.getReadiness()),
            c.getDetail(),
            c.hasConditions()
                ? new Evidence(
                    TakeoverCodec.decode(c.getConditions()),
                    c.getRestarts(),
                    c.getRestartDetail(),
                    c.getStartMillis())
                : null);
      }
      case SET_OBSTACLE -> {
        var c = request.getSetObstacle();
        yield new AgentCommand.SetObstacle(
            c.getSession(),
            c.getGroup(),
            c.getJoinRevision(),
            c.hasObstacle() ? TakeoverCodec.decode(c.getObstacle()) : null);
      }
      case RETURNS -> {
        var c = request.getReturns();
        yield new AgentCommand.Returns(c.getSession(), c.getGroup(), c.getJoinRevision());
      }
      case STARTED -> {
        var c = request.getStarted();
        yield new AgentCommand.Started(
            c.getSession(), c.getGroup(), c.getSlot(), c.getEpoch(), c.getUnconfirmed());
      }
      case LAPSED -> lapsed(request.getLapsed());
      case STOPPED -> {
        var c = request.getStopped();
        StopRecord stop = c.hasStop() ? SharedTypeCodec.decode(c.getStop()) : null;
        yield new AgentCommand.Stopped(
            c.getSession(), c.getGroup(), c.getSlot(), c.getEpoch(), stop);
      }
      case ENABLE_RELEASE_REQUESTS -> {
        var c = request.getEnableReleaseRequests();
        yield new AgentCommand.EnableReleaseRequests(
            c.getSession(), c.getGroup(), c.getJoinRevision());
      }
      case RELEASING -> {
        var c = request.getReleasing();
        yield new AgentCommand.Releasing(
            c.getSession(),
            c.getGroup(),
            c.getSlot(),
            c.getEpoch(),
            SharedTypeCodec.CAUSE.decode(c.getCause()),
            c.getDetail());
      }
      case ACKNOWLEDGE_PEERS -> {
        var c = request.getAcknowledgePeers();
        yield new AgentCommand.AcknowledgePeers(
            c.getSession(), c.getGroup(), c.getEpoch(), c.getRevision());
      }
      case REPORT_REPLICA -> {
        var c = request.getReportReplica();
        yield new AgentCommand.ReportReplica(
            c.getSession(),
            c.getGroup(),
            c.getJoinRevision(),
            StoredReplicationCodec.decode(c.getReport()),
            c.getReadinessValue() == 0 ? null : SharedTypeCodec.READINESS.decode(c.getReadiness()),
            c.getReadinessDetail());
      }
      case PROPOSE_IN_SYNC -> {
        var c = request.getProposeInSync();
        yield new AgentCommand.ProposeInSync(
            c.getSession(), c.getGroup(), StoredReplicationCodec.decode(c.getProposal()));
      }
      default -> null;
    };
  }

  private static Command claim(ClaimLeaseCommand c) throws CorruptDataException {
    return new AgentCommand.ClaimLease(
        join(c.getJoin()),
        new LeaseClaim(
            c.getEpoch(),
            c.getPeersList().stream()
                .map(peer ->
                    new Peer(
                        peer.getMember(),
                        peer.getIncarnation(),
                        peer.getDirectory(),
                        peer.getAddress()))
                .toList(),
            c.getSeenRevision(),
            c.hasReplica() ? StoredReplicationCodec.decode(c.getReplica()) : null));
  }

  private static AgentCommand.Join join(JoinCommand c) throws CorruptDataException {
    return new AgentCommand.Join(
        c.getSession(),
        c.getGroup(),
        c.getMember(),
        c.getIncarnation(),
        c.getDirectory(),
        c.getDeadIncarnationsList(),
        c.getAddress(),
        SharedTypeCodec.decode(c.getMetadataList()),
        SharedTypeCodec.decode(c.hasSite(), c.getSite()),
        c.getSharesOut(),
        c.getRunsChecks(),
        SharedTypeCodec.READINESS.decode(c.getReadiness()),
        c.getStoppedEpoch(),
        c.getHandlesReleaseRequests());
  }

  private static Command lapsed(LapsedCommand c) throws CorruptDataException {
    return new AgentCommand.Lapsed(
        c.getSession(),
        c.getGroup(),
        c.getSlot(),
        c.getEpoch(),
        SharedTypeCodec.CAUSE.decode(c.getCause()),
        c.getDetail());
  }
}
