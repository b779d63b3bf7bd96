package io.baton.agent.internal.grpc;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.MemberProgress;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.agreement.LeaseClaim;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.health.HealthReport;
import io.baton.agent.internal.protocol.health.WorkTimes;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.files.internal.ConditionCodec;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.DetailCodes;
import io.baton.files.internal.fitness.Fitness;
import io.baton.proto.v1.Acquire;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CloseSession;
import io.baton.proto.v1.ExtendLock;
import io.baton.proto.v1.ForcedStop;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.KeepAlive;
import io.baton.proto.v1.Lapse;
import io.baton.proto.v1.LapseCause;
import io.baton.proto.v1.Leave;
import io.baton.proto.v1.MemberConditions;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.Open;
import io.baton.proto.v1.Persistent;
import io.baton.proto.v1.Release;
import io.baton.proto.v1.Report;
import io.baton.proto.v1.Site;
import io.baton.proto.v1.SlotEpoch;
import java.util.List;

/** Converts the protocol core's messages to protobuf. */
public final class OutboundCodec {
  private static final int PROTOCOL = 1;
  private static final int MAX_DETAIL_CHARS = 512;

  private OutboundCodec() {}

  public static AgentMessage encode(OutboundMessage message) {
    return switch (message) {
      case OutboundMessage.Open open -> open(open);
      case OutboundMessage.KeepAlive keepAlive -> keepAlive(keepAlive);
      case OutboundMessage.Join join -> join(join);
      case OutboundMessage.Leave leave -> leave(leave);
      case OutboundMessage.Report report -> report(report);
      case OutboundMessage.Acquire acquire -> acquire(acquire);
      case OutboundMessage.ExtendLock extend -> extendLock(extend);
      case OutboundMessage.Release release -> release(release);
      case OutboundMessage.CloseSession _ ->
          AgentMessage.newBuilder().setClose(CloseSession.getDefaultInstance()).build();
    };
  }

  private static AgentMessage open(OutboundMessage.Open message) {
    return AgentMessage.newBuilder()
        .setOpen(
            Open.newBuilder()
                .setProtocolMin(PROTOCOL)
                .setProtocolMax(PROTOCOL)
                .setAgentId(message.agentId())
                .setStreamNumber(message.streamNumber())
                .setSession(message.session())
                .setClusterId(message.clusterId())
                .setSeenRevision(message.seenRevision())
                .setForOneCommand(message.forOneCommand())
                .setAcceptsViewChanges(true)
                .setAcceptsBatches(true)
                .setAcceptsSameCoverage(true)
                .setObeysOverdue(true)
                .setOmitsMessages(true))
        .build();
  }

  private static AgentMessage keepAlive(OutboundMessage.KeepAlive message) {
    KeepAlive.Builder keepAlive = KeepAlive.newBuilder().setNumber(message.number());
    message.progress().forEach((group, p) -> keepAlive.putProgress(group, progress(p)));
    return AgentMessage.newBuilder().setKeepAlive(keepAlive).build();
  }

  private static AgentMessage join(OutboundMessage.Join message) {
    MemberConfig member = message.member();
    Join.Builder join = Join.newBuilder();
    if (member.createGroup() != null) {
      join.setCreateGroup(GroupSpecCodec.encode(member.createGroup()));
    }
    if (message.claim() != null) {
      join.setClaim(claim(message.claim()));
    }
    return AgentMessage.newBuilder()
        .setJoin(
            join.setJoinId(message.joinId())
                .setGroup(member.group())
                .setMember(member.member())
                .setIncarnation(member.incarnation())
                .setDirectory(member.directory())
                .addAllDeadIncarnations(member.deadIncarnations())
                .setAddress(member.address())
                .putAllMetadata(member.metadata())
                .setReadiness(readiness(message.readiness()))
                .setSite(
                    Site.newBuilder()
                        .setHost(member.site().host())
                        .setZone(member.site().zone())
                        .setWeight(member.site().weight())
                        .setPeerAddress(member.site().peerAddress()))
                .setSharesOut(member.batched() || member.slotTasks())
                .setStoppedEpoch(message.stoppedEpoch())
                .setRunsChecks(true)
                .setPromising(message.promising())
                .setHandlesReleaseRequests(true))
        .build();
  }

  private static AgentMessage leave(OutboundMessage.Leave message) {
    return AgentMessage.newBuilder()
        .setLeave(
            Leave.newBuilder().setGroup(message.group()).setJoinRevision(message.joinRevision()))
        .build();
  }

  private static AgentMessage report(OutboundMessage.Report message) {
    Report.Builder report =
        health(message.health())
            .setGroup(message.group())
            .setJoinRevision(message.joinRevision())
            .setPeersRevision(message.peersRevision())
            .setStoppedEpoch(message.stoppedEpoch())
            .setReturns(message.expectsRestart())
            .setPromisesEnded(message.promisesEndedBelow() != 0)
            .setPromiseFloor(message.promisesEndedBelow())
            .setHandlesReleaseRequests(true);
    message.started().forEach(grant -> report.addStarted(grant(grant)));
    message.unconfirmed().forEach(grant -> report.addUnconfirmed(grant(grant)));
    message.stopped().forEach(grant -> report.addStopped(grant(grant)));
    message.lapsed().forEach(lapse -> report.addLapsed(lapse(lapse)));
    message.releases().releasing().forEach(release -> report.addReleasing(lapse(release)));
    message.releases().demoting().forEach(grant -> report.addDemoting(grant(grant)));
    message.releases().forced().forEach(stop -> report.addForced(forced(stop)));
    ReplicaUpdate replica = message.replica();
    if (replica != null) {
      report.setReplica(ReplicationCodec.encode(replica.report()));
      if (replica.proposal() != null) {
        report.setInSync(ReplicationCodec.encode(replica.proposal()));
      }
    }
    if (message.times() != null) {
      report.setWorkTimes(times(message.times()));
    }
    return AgentMessage.newBuilder().setReport(report).build();
  }

  private static io.baton.proto.v1.WorkTimes times(WorkTimes times) {
    var wire =
        io.baton.proto.v1.WorkTimes.newBuilder()
            .setStartEpoch(times.startEpoch())
            .setStartUncertaintyMillis(times.uncertainNanos() / NanoTimes.MILLI)
            .setStartedAgeMillis(times.ageMillis(times.startedAt()));
    WorkTimes.Stop stop = times.stop();
    if (stop != null) {
      wire.setStopEpoch(stop.epoch()).setStoppedAgeMillis(times.ageMillis(stop.stoppedAt()));
      if (stop.lastWorkedAt() != WorkTimes.UNKNOWN) {
        wire.setLastWorkedAgeMillis(times.ageMillis(stop.lastWorkedAt()));
      }
    }
    return wire.build();
  }

  private static io.baton.proto.v1.LeaseClaim claim(LeaseClaim claim) {
    var wire =
        io.baton.proto.v1.LeaseClaim.newBuilder()
            .setEpoch(claim.epoch())
            .setSeenRevision(claim.seenRevision());
    for (PeerMember peer : claim.peers()) {
      wire.addPeersBuilder()
          .setMember(peer.member())
          .setIncarnation(peer.incarnation())
          .setAddress(peer.address());
    }
    if (claim.replica() != null) {
      wire.setReplica(ReplicationCodec.encode(claim.replica()));
    }
    return wire.build();
  }

  /** Coordinators of 0.6.0, and feature level 6, know only the readiness and the obstacle. */
  private static Report.Builder health(HealthReport health) {
    List<Condition> conditions =
        health.conditions().stream()
            .map(each -> new Condition(each.source(), each.kind(), truncate(each.text())))
            .toList();
    Report.Builder report =
        Report.newBuilder()
            .setConditions(
                MemberConditions.newBuilder().addAllConditions(ConditionCodec.encode(conditions)))
            .setRestarts(health.restarts())
            .setRestartDetail(truncate(health.restartDetail()))
            .setStartMillis(health.startMillis())
            .setReadiness(readiness(health.readiness()))
            .setReadinessDetail(truncate(readinessDetail(health)));
    health
        .obstacle()
        .ifPresent(obstacle ->
            report
                .setObstacle(
                    obstacle.source() == Source.ROLE_REQUEST
                        ? Obstacle.OBSTACLE_ROLE_NOT_REQUESTED
                        : Obstacle.OBSTACLE_CANNOT_START)
                .setObstacleDetail(truncate(obstacle.text())));
    return report;
  }

  /** A move waits for the evidence of an overdue stop, so only a hang takes its place. */
  private static String readinessDetail(HealthReport health) {
    List<Condition> shown =
        health.conditions().stream().filter(each -> each.source() == Source.STOP).toList();
    if (shown.isEmpty() || health.fitness() == Fitness.HUNG) {
      shown = health.conditions();
    }
    if (!shown.isEmpty()) {
      return DetailCodes.detailOf(shown);
    }
    boolean looksLikeCode = !DetailCodes.conditionsOf(true, false, health.note()).isEmpty();
    return looksLikeCode ? "reported: " + health.note() : health.note();
  }

  private static AgentMessage acquire(OutboundMessage.Acquire message) {
    Acquire.Builder acquire =
        Acquire.newBuilder()
            .setGroup(message.group())
            .setJoinRevision(message.joinRevision())
            .setNumber(message.number())
            .setName(message.name())
            .setPermits(message.permits())
            .setRestMillis(message.minHoldMillis())
            .setWaits(message.waits());
    if (message.job() != null) {
      acquire.setJob(JobCodec.encode(message.job()));
    }
    if (message.persistMillis() > 0) {
      // A coordinator that ignores the new field keeps the lock for the whole time.
      acquire
          .setRestMillis(message.persistMillis())
          .setPersistent(Persistent.newBuilder().setRestMillis(message.minHoldMillis()));
    }
    return AgentMessage.newBuilder().setAcquire(acquire).build();
  }

  private static AgentMessage extendLock(OutboundMessage.ExtendLock message) {
    return AgentMessage.newBuilder()
        .setExtendLock(
            ExtendLock.newBuilder()
                .setGroup(message.group())
                .setNumber(message.number())
                .setExtension(message.extension())
                .setPersistMillis(message.persistMillis())
                .setRestMillis(message.minHoldMillis()))
        .build();
  }

  private static AgentMessage release(OutboundMessage.Release message) {
    Release.Builder release =
        Release.newBuilder()
            .setGroup(message.group())
            .setNumber(message.number())
            .setRestMillis(message.minHoldMillis());
    if (message.result() != null) {
      release.setResult(JobCodec.encode(message.result()));
    }
    return AgentMessage.newBuilder().setRelease(release).build();
  }

  private static SlotEpoch grant(OutboundMessage.SlotEpoch grant) {
    return SlotEpoch.newBuilder().setSlot(grant.slot()).setEpoch(grant.epoch()).build();
  }

  private static Lapse lapse(OutboundMessage.Lapse lapse) {
    return Lapse.newBuilder()
        .setSlot(lapse.slot())
        .setEpoch(lapse.epoch())
        .setCause(cause(lapse.cause()))
        .setDetail(truncate(lapse.detail()))
        .setServiceFailed(lapse.cause() == Cause.FAILED)
        .build();
  }

  private static ForcedStop forced(OutboundMessage.ForcedStop stop) {
    return ForcedStop.newBuilder()
        .setSlot(stop.slot())
        .setEpoch(stop.epoch())
        .setDetail(truncate(stop.detail()))
        .build();
  }

  static String truncate(String text) {
    return text.length() <= MAX_DETAIL_CHARS ? text : text.substring(0, MAX_DETAIL_CHARS);
  }

  private static io.baton.proto.v1.Progress progress(MemberProgress progress) {
    io.baton.proto.v1.Progress.Builder builder =
        io.baton.proto.v1.Progress.newBuilder().setPosition(progress.position());
    if (progress.resyncPermille() >= 0) {
      builder.setResyncPermille(progress.resyncPermille());
    }
    if (progress.replica() != null) {
      builder.setReplica(ReplicationCodec.encode(progress.replica()));
    }
    return builder.build();
  }

  private static LapseCause cause(Cause cause) {
    return switch (cause) {
      case DEADLINE -> LapseCause.LAPSE_CAUSE_DEADLINE;
      case PROMOTION_FAILED -> LapseCause.LAPSE_CAUSE_PROMOTION_FAILED;
      case PROMOTION_TIMEOUT -> LapseCause.LAPSE_CAUSE_PROMOTION_TIMEOUT;
      case RESIGNED -> LapseCause.LAPSE_CAUSE_RESIGNED;
      case CLOSING -> LapseCause.LAPSE_CAUSE_CLOSING;
      case LOST, FAILED -> LapseCause.LAPSE_CAUSE_LOST;
      case SWITCHOVER, GROUP_DELETED, SUPERSEDED, REVOKED ->
          throw new IllegalArgumentException(
              "an agent cannot give up a lease with the cause " + cause);
    };
  }

  private static io.baton.proto.v1.Readiness readiness(Readiness readiness) {
    return switch (readiness) {
      case SYNCING -> io.baton.proto.v1.Readiness.READINESS_SYNCING;
      case READY -> io.baton.proto.v1.Readiness.READINESS_READY;
      case UNHEALTHY -> io.baton.proto.v1.Readiness.READINESS_UNHEALTHY;
    };
  }
}
