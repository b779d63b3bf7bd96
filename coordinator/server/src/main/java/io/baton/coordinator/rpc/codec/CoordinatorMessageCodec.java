package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.rpc.CoordinatorIdentity;
import io.baton.coordinator.rpc.GrpcErrors;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.extension.Ticket;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.Outcome;
import io.baton.proto.v1.Ack;
import io.baton.proto.v1.Assignment;
import io.baton.proto.v1.Claims;
import io.baton.proto.v1.CompleteSet;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.Coverage;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.Join;
import io.baton.proto.v1.JoinAnswer;
import io.baton.proto.v1.Order;
import io.baton.proto.v1.Overdue;
import io.baton.proto.v1.Peer;
import io.baton.proto.v1.PeerList;
import io.baton.proto.v1.Peers;
import io.baton.proto.v1.SessionGone;
import io.baton.proto.v1.Welcome;
import io.grpc.StatusRuntimeException;
import java.util.List;

/**
 * Encodes the messages that a coordinator sends to agents. Must be used on the core thread, because
 * encoding a leader hint reads the state.
 */
public final class CoordinatorMessageCodec {
  private final LeaderHintResolver hints;
  private final boolean devCluster;
  private final HolderViewCodec views = new HolderViewCodec();

  /**
   * Creates a codec.
   *
   * @param devCluster see {@link CoordinatorIdentity#devCluster}
   */
  public CoordinatorMessageCodec(CoordinatorApi api, boolean devCluster) {
    this.hints = new LeaderHintResolver(api);
    this.devCluster = devCluster;
  }

  /** Encodes a message for a session stream. */
  public CoordinatorMessage encode(ToAgent message) {
    CoordinatorMessage.Builder wire = CoordinatorMessage.newBuilder();
    switch (message) {
      case ToAgent.Welcome welcome -> wire.setWelcome(welcome(welcome));
      case ToAgent.CompleteSet set -> wire.setCompleteSet(completeSet(set));
      case ToAgent.Assignment assignment -> wire.setAssignment(assignment(assignment));
      case ToAgent.Ack ack -> wire.setAck(ack(ack, ack.covered()));
      case ToAgent.ClaimState claim -> wire.setClaim(ClaimCodec.encode(claim));
      case ToAgent.JoinAnswer answer -> wire.setJoinAnswer(joinAnswer(answer));
      case ToAgent.GroupView view -> wire.setGroupView(views.encode(view, null));
      case ToAgent.SessionGone gone -> wire.setSessionGone(sessionGone(gone));
      case ToAgent.Leader leader -> wire.setLeaderHint(hints.encode(leader.hint()));
    }
    return wire.build();
  }

  /** Encodes a view for an agent that has the given holders, as their changes. */
  CoordinatorMessage encodeChanges(ToAgent.GroupView view, List<ToAgent.Active> base) {
    return CoordinatorMessage.newBuilder().setGroupView(views.encode(view, base)).build();
  }

  /** Encodes an acknowledgement for an agent that already has its coverage. */
  CoordinatorMessage encodeWithSameCoverage(ToAgent.Ack ack) {
    return CoordinatorMessage.newBuilder()
        .setAck(ack(ack, List.of()).setSameCoverage(true))
        .build();
  }

  /** Encodes a hint for a leader watch. */
  public io.baton.proto.v1.LeaderHint encode(LeaderHint hint) {
    return hints.encode(hint);
  }

  /** Encodes the error with which a stream is closed. */
  public StatusRuntimeException encode(RequestFailure why) {
    ErrorDetail detail = hints.encode(why);
    if (devCluster && why instanceof RequestFailure.WrongCluster wrongCluster) {
      detail = detail.toBuilder().setDevClusterId(wrongCluster.clusterId()).build();
    }
    return GrpcErrors.of(detail);
  }

  private Welcome welcome(ToAgent.Welcome welcome) {
    return Welcome.newBuilder()
        .setClusterId(welcome.clusterId())
        .setSession(welcome.session())
        .setRevision(welcome.revision())
        .setProtocol(AgentMessageCodec.PROTOCOL)
        .setDriftPermille(welcome.driftPermille())
        .setDefaultTtlMillis(welcome.defaultTtlMillis())
        .setLeader(hints.encode(welcome.leader()))
        .setDevCluster(devCluster)
        .setAcceptsBatches(true)
        .build();
  }

  private static CompleteSet completeSet(ToAgent.CompleteSet set) {
    CompleteSet.Builder wire =
        CompleteSet.newBuilder().setSession(set.session()).setRevision(set.revision());
    set.assignments().forEach(a -> wire.addAssignments(assignment(a)));
    Claims.Builder claims = Claims.newBuilder();
    set.claims().forEach(claim -> claims.addClaims(ClaimCodec.encode(claim)));
    return wire.setClaims(claims).build();
  }

  private static Assignment assignment(ToAgent.Assignment assignment) {
    ToAgent.Timing timing = assignment.timing();
    Assignment.Builder wire =
        Assignment.newBuilder()
            .setSession(assignment.session())
            .setRevision(assignment.revision())
            .setGroup(assignment.group())
            .setJoinRevision(assignment.joinRevision())
            .setKeepaliveMillis(timing.keepaliveMillis())
            .setTtlMillis(timing.ttlMillis())
            .setPromoteMillis(timing.promoteMillis())
            .setNoReplacement(timing.noReplacement())
            .setDemoteMillis(timing.demoteMillis())
            .setMaxSilenceMillis(timing.maxSilenceMillis())
            .setAcceptsReleasing(true)
            .addAllRequestedJobs(assignment.requestedJobs())
            .setOnCoordinatorLoss(WireEnums.loss(assignment.onCoordinatorLoss()))
            .setMembershipEnded(assignment.endedCause() != null)
            .setEndedCause(WireEnums.cause(assignment.endedCause()));
    assignment.leases().forEach(o -> wire.addLeases(encodeInstruction(o)));
    wire.setMaxActive(assignment.maxActive())
        .setProvisional(assignment.provisional())
        .setPaused(assignment.paused())
        .setObstacle(WireEnums.obstacle(assignment.obstacle()))
        .setRollout(WireEnums.rollout(assignment.rollout()));
    if (assignment.floatingIpObstacle() != null) {
      wire.setFloatingIpObstacle(assignment.floatingIpObstacle());
    }
    wire.setAfterPromises(assignment.peers().afterPromises())
        .setAcceptsClaims(assignment.peers().acceptsClaims())
        .setPromiseFloor(assignment.peers().promiseFloor());
    if (assignment.peers().offered().revision() != 0) {
      wire.setPeers(
          Peers.newBuilder()
              .setAcknowledged(peers(assignment.peers().acknowledged()))
              .setOffered(peers(assignment.peers().offered())));
    }
    ToAgent.Replication replication = assignment.replication();
    if (replication != null) {
      wire.setReplication(ReplicationCodec.encode(replication));
    }
    return wire.addAllChecks(CheckCodec.encode(assignment.checks())).build();
  }

  private static PeerList peers(io.baton.coordinator.state.model.PeerList list) {
    PeerList.Builder wire = PeerList.newBuilder().setRevision(list.revision());
    list.peers()
        .forEach(peer ->
            wire.addPeers(
                Peer.newBuilder()
                    .setMember(peer.member())
                    .setIncarnation(peer.incarnation())
                    .setAddress(peer.address())));
    return wire.build();
  }

  private static Order encodeInstruction(ToAgent.LeaseInstruction instruction) {
    return Order.newBuilder()
        .setSlot(instruction.slot())
        .setEpoch(instruction.epoch())
        .setRevokedAtRevision(instruction.revokedRevision())
        .setRevokeCause(WireEnums.cause(instruction.revokeCause()))
        .setReleaseRequestedAtRevision(instruction.releaseRevision())
        .setReleaseCause(WireEnums.cause(instruction.releaseCause()))
        .setRetry(instruction.failures() > 0)
        .setFirstRetry(instruction.failures() == 1)
        .setOverdue(
            switch (instruction.overdue()) {
              case null -> Overdue.OVERDUE_UNSPECIFIED;
              case INTERRUPT -> Overdue.OVERDUE_INTERRUPT;
              case STOP -> Overdue.OVERDUE_STOP;
            })
        .build();
  }

  private static Ack.Builder ack(ToAgent.Ack ack, List<ToAgent.Coverage> covered) {
    Ack.Builder wire =
        Ack.newBuilder()
            .setSession(ack.session())
            .setRevision(ack.revision())
            .setNumber(ack.number());
    covered.forEach(c -> wire.addCovered(coverage(c)));
    if (ack.ticket() != null) {
      wire.setTicket(ticket(ack.ticket()));
    }
    return wire;
  }

  private static io.baton.proto.v1.Ticket ticket(Ticket ticket) {
    return io.baton.proto.v1.Ticket.newBuilder()
        .setIndex(ticket.index())
        .setVoters(ticket.voters())
        .setMaxTtlMillis(ticket.maxTtlMillis())
        .build();
  }

  private static Coverage coverage(ToAgent.Coverage coverage) {
    return Coverage.newBuilder()
        .setGroup(coverage.group())
        .setJoinRevision(coverage.joinRevision())
        .setTtlMillis(coverage.ttlMillis())
        .setDrained(coverage.drained())
        .build();
  }

  private static JoinAnswer joinAnswer(ToAgent.JoinAnswer answer) {
    JoinAnswer.Builder wire =
        JoinAnswer.newBuilder()
            .setSession(answer.session())
            .setRevision(answer.revision())
            .setJoinId(answer.joinId())
            .setGroup(answer.group());
    ToAgent.Coverage joined = answer.joined();
    if (joined != null) {
      wire.setJoined(coverage(joined));
    }
    if (answer.ticket() != null) {
      wire.setTicket(ticket(answer.ticket()));
    }
    Outcome.Rejected refused = answer.refused();
    if (refused != null) {
      wire.setRefused(refusedJoin(refused));
    }
    return wire.build();
  }

  /**
   * Encodes the rejection of a join. The state machine uses bare field names, whereas the gRPC API
   * prefixes them with {@code join.}.
   */
  private static ErrorDetail refusedJoin(Outcome.Rejected refused) {
    boolean isJoinField = Join.getDescriptor().findFieldByName(refused.field()) != null;
    String field = isJoinField ? "join." + refused.field() : refused.field();
    return GrpcErrors.detail(GrpcErrors.code(refused.code()), field, refused.message());
  }

  /**
   * Encodes a group view. The same view is sent to all members in a row and differs only in the
   * session, so the last encoding is reused.
   */
  @SuppressWarnings("ReferenceEquality") // copies of the same view share the list instance
  private static SessionGone sessionGone(ToAgent.SessionGone gone) {
    return SessionGone.newBuilder()
        .setSession(gone.session())
        .setRevision(gone.revision())
        .setCause(WireEnums.cause(gone.cause()))
        .build();
  }
}
