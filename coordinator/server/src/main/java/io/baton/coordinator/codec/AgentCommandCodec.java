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
final class AgentCommandCodec {
  private AgentCommandCodec() {}

  /** Adds a command to a log request. */
  static LogRequest.Builder encode(AgentCommand command, LogRequest.Builder request) {
    return switch (command) {
      case AgentCommand.OpenSession c ->
          request.setOpenSession(
              OpenSessionCommand.newBuilder()
                  .setAgent(c.agent())
                  .setAccount(c.account())
                  .setForOneCommand(c.forOneCommand()));
      case AgentCommand.CloseSession c ->
          request.setCloseSession(CloseSessionCommand.newBuilder().setSession(c.session()));
      case AgentCommand.Join c -> request.setJoin(encode(c));
      case AgentCommand.ClaimLease c -> claimLease(c, request);
      case AgentCommand.ReportPromises c ->
          request.setReportPromises(
              ReportPromisesCommand.newBuilder()
                  .setGroup(c.group())
                  .setMember(c.member())
                  .setIncarnation(c.incarnation())
                  .setValid(c.valid()));
      case AgentCommand.EndPromises c ->
          request.setEndPromises(
              EndPromisesCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setJoinRevision(c.joinRevision()));
      case AgentCommand.ReportWorkTimes c ->
          request.setReportWorkTimes(StoredIncidentCodec.encode(c));
      case AgentCommand.Leave c ->
          request.setLeave(
              LeaveCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setJoinRevision(c.joinRevision()));
      case AgentCommand.SetReadiness c -> setReadiness(c, request);
      case AgentCommand.SetObstacle c -> setObstacle(c, request);
      case AgentCommand.Returns c ->
          request.setReturns(
              ReturnsCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setJoinRevision(c.joinRevision()));
      case AgentCommand.Started c ->
          request.setStarted(
              StartedCommand.newBuilder()
                  .setUnconfirmed(c.unconfirmed())
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setSlot(c.slot())
                  .setEpoch(c.epoch()));
      case AgentCommand.Lapsed c ->
          request.setLapsed(
              LapsedCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setSlot(c.slot())
                  .setEpoch(c.epoch())
                  .setCause(SharedTypeCodec.CAUSE.encode(c.cause()))
                  .setDetail(c.detail()));
      case AgentCommand.Stopped c -> stopped(c, request);
      case AgentCommand.AcknowledgePeers c ->
          request.setAcknowledgePeers(
              AcknowledgePeersCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setEpoch(c.epoch())
                  .setRevision(c.revision()));
      case AgentCommand.EnableReleaseRequests c ->
          request.setEnableReleaseRequests(
              EnableReleaseRequestsCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setJoinRevision(c.joinRevision()));
      case AgentCommand.Releasing c ->
          request.setReleasing(
              LapsedCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setSlot(c.slot())
                  .setEpoch(c.epoch())
                  .setCause(SharedTypeCodec.CAUSE.encode(c.cause()))
                  .setDetail(c.detail()));
      case AgentCommand.ReportReplica c -> reportReplica(c, request);
      case AgentCommand.ProposeInSync c ->
          request.setProposeInSync(
              ProposeInSyncCommand.newBuilder()
                  .setSession(c.session())
                  .setGroup(c.group())
                  .setProposal(StoredReplicationCodec.encode(c.proposal())));
      case AgentCommand.ReportCrash c -> request.setReportCrash(c.agent());
    };
  }

  private static LogRequest.Builder claimLease(
      AgentCommand.ClaimLease command, LogRequest.Builder request) {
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

  private static LogRequest.Builder setReadiness(
      AgentCommand.SetReadiness command, LogRequest.Builder request) {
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

  private static LogRequest.Builder setObstacle(
      AgentCommand.SetObstacle command, LogRequest.Builder request) {
    SetObstacleCommand.Builder stored =
        SetObstacleCommand.newBuilder()
            .setSession(command.session())
            .setGroup(command.group())
            .setJoinRevision(command.joinRevision());
    Obstacle obstacle = command.obstacle();
    return request.setSetObstacle(
        obstacle == null ? stored : stored.setObstacle(TakeoverCodec.encode(obstacle)));
  }

  private static LogRequest.Builder stopped(
      AgentCommand.Stopped command, LogRequest.Builder request) {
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

  private static LogRequest.Builder reportReplica(
      AgentCommand.ReportReplica command, LogRequest.Builder request) {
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
      case REPORT_WORK_TIMES -> StoredIncidentCodec.decode(request.getReportWorkTimes());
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
