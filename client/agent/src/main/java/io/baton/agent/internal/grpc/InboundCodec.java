package io.baton.agent.internal.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.InboundMessage.JoinRefused.Reason;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.agreement.OfferedPeers;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.agent.internal.protocol.health.CheckDefinition.Kind;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.stream.StreamCloseReason.Broken;
import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.files.internal.HttpCheckCodec;
import io.baton.proto.v1.Ack;
import io.baton.proto.v1.Assignment;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.ClaimPhase;
import io.baton.proto.v1.ClaimState;
import io.baton.proto.v1.CompleteSet;
import io.baton.proto.v1.CoordinatorAddress;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.Coverage;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GroupView;
import io.baton.proto.v1.JoinAnswer;
import io.baton.proto.v1.LeaderAddress;
import io.baton.proto.v1.Order;
import io.baton.proto.v1.SessionGone;
import io.baton.proto.v1.Welcome;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Converts the coordinators' protobuf messages and gRPC statuses to the types of the protocol core.
 */
public final class InboundCodec {
  /** The gRPC trailer that carries a coordinator's error detail. */
  public static final Metadata.Key<byte[]> ERROR_DETAIL =
      Metadata.Key.of("baton-error-bin", Metadata.BINARY_BYTE_MARSHALLER);

  private InboundCodec() {}

  /**
   * Converts a message. Returns null for a message type of a later version, which the caller must
   * skip, and for a batch, which the caller must unpack.
   */
  public static @Nullable InboundMessage message(CoordinatorMessage message) {
    return switch (message.getMessageCase()) {
      case WELCOME -> welcome(message.getWelcome());
      case COMPLETE_SET -> completeSet(message.getCompleteSet());
      case ASSIGNMENT -> assignment(message.getAssignment());
      case ACK -> ack(message.getAck());
      case JOIN_ANSWER -> joinAnswer(message.getJoinAnswer());
      case GROUP_VIEW -> groupView(message.getGroupView());
      case CLAIM -> claim(message.getClaim());
      case SESSION_GONE -> sessionGone(message.getSessionGone());
      case LEADER_HINT -> new InboundMessage.Leader(hint(message.getLeaderHint()));
      case BATCH, MESSAGE_NOT_SET -> null;
    };
  }

  /** Converts a hint that names the leader and lists the coordinators. */
  public static KnownLeader hint(io.baton.proto.v1.LeaderHint hint) {
    List<String> coordinators =
        hint.getCoordinatorsList().stream()
            .map(CoordinatorAddress::getAddress)
            .filter(address -> !address.isEmpty())
            .toList();
    return new KnownLeader(
        hint.getClusterId(),
        hint.getTerm(),
        hint.getLeaderAddress(),
        hint.getRevision(),
        coordinators,
        hint.getSessions(),
        hint.getReconnectWindowMillis());
  }

  private static InboundMessage welcome(Welcome welcome) {
    return new InboundMessage.Welcome(
        welcome.getClusterId(),
        welcome.getSession(),
        welcome.getDriftPermille(),
        welcome.getDefaultTtlMillis(),
        hint(welcome.getLeader()),
        welcome.getDevCluster());
  }

  private static InboundMessage completeSet(CompleteSet set) {
    return new InboundMessage.CompleteSet(
        set.getSession(),
        set.getRevision(),
        set.getAssignmentsList().stream().map(InboundCodec::assignment).toList(),
        set.getClaims().getClaimsList().stream().map(InboundCodec::claim).toList());
  }

  private static InboundMessage.ClaimState claim(ClaimState claim) {
    ErrorDetail refused = claim.getRefused();
    return new InboundMessage.ClaimState(
        claim.getSession(),
        claim.getGroup(),
        claim.getNumber(),
        claim.getPhase() != ClaimPhase.CLAIM_PHASE_UNSPECIFIED,
        claim.getPhase() == ClaimPhase.CLAIM_PHASE_HELD ? claim.getEpoch() : 0,
        claim.hasRefused()
            ? new LockClaim.Refusal(
                refused.getCode() == ErrorCode.ERROR_CODE_CONFLICT, ProblemCodec.of(refused))
            : null,
        claim.hasJob() ? JobCodec.decode(claim.getJob()) : null,
        claim.hasPersisted()
            ? new InboundMessage.Persisted(
                claim.getPersisted().getExtension(),
                claim.getPhase() == ClaimPhase.CLAIM_PHASE_ORPHANED)
            : null);
  }

  private static InboundMessage.Assignment assignment(Assignment assignment) {
    return new InboundMessage.Assignment(
        assignment.getSession(),
        assignment.getRevision(),
        assignment.getGroup(),
        assignment.getJoinRevision(),
        new InboundMessage.Timing(
            assignment.getTtlMillis(),
            assignment.getKeepaliveMillis(),
            assignment.getPromoteMillis(),
            assignment.getDemoteMillis(),
            assignment.getMaxSilenceMillis()),
        lossPolicy(assignment.getOnCoordinatorLoss()),
        new InboundMessage.Peers(
            peers(assignment.getPeers().getAcknowledged()),
            peers(assignment.getPeers().getOffered()),
            assignment.getAfterPromises(),
            assignment.getAcceptsClaims(),
            assignment.getPromiseFloor()),
        assignment.getLeasesList().stream().map(InboundCodec::assignedLease).toList(),
        assignment.getMembershipEnded() ? cause(assignment.getEndedCause()) : null,
        assignment.getChecksList().stream().map(InboundCodec::check).toList(),
        assignment.hasReplication() ? ReplicationCodec.decode(assignment.getReplication()) : null,
        assignment.hasFloatingIpObstacle() ? assignment.getFloatingIpObstacle() : null,
        assignment.getRequestedJobsList(),
        assignment.getMaxActive(),
        standing(assignment));
  }

  private static Standing standing(Assignment assignment) {
    return new Standing(
        switch (assignment.getObstacle()) {
          case OBSTACLE_UNSPECIFIED -> Obstacle.NONE;
          case OBSTACLE_ROLE_NOT_REQUESTED -> Obstacle.ROLE_NOT_REQUESTED;
          case OBSTACLE_CANNOT_START, UNRECOGNIZED -> Obstacle.CANNOT_START;
          case OBSTACLE_ROLLOUT_FAILED -> Obstacle.ROLLOUT_FAILED;
        },
        switch (assignment.getRollout()) {
          case ROLLOUT_STATE_UNSPECIFIED -> Standing.Rollout.NONE;
          case ROLLOUT_STATE_PENDING, UNRECOGNIZED -> Standing.Rollout.PENDING;
          case ROLLOUT_STATE_FAILED -> Standing.Rollout.FAILED;
          case ROLLOUT_STATE_PASSED -> Standing.Rollout.PASSED;
        },
        assignment.getProvisional(),
        assignment.getPaused(),
        assignment.getNoReplacement());
  }

  static CheckDefinition check(Check check) {
    return switch (check.getKindCase()) {
      case HTTP -> check(check, Kind.HTTP, HttpCheckCodec.target(check.getHttp()));
      case TCP -> check(check, Kind.TCP, List.of(check.getTcp().getAddress()));
      case GRPC ->
          check(
              check,
              Kind.GRPC,
              List.of(check.getGrpc().getAddress(), check.getGrpc().getService()));
      case DISK -> check(check, Kind.DISK, List.of(check.getDisk().getPath()));
      case COMMAND -> check(check, Kind.COMMAND, check.getCommand().getArgvList());
      case KIND_NOT_SET ->
          check.hasHttpWithOptions()
              ? check(check, Kind.HTTP, HttpCheckCodec.target(check.getHttpWithOptions()))
              : check(check, Kind.UNKNOWN, List.of());
    };
  }

  private static CheckDefinition check(Check check, Kind kind, List<String> target) {
    return new CheckDefinition(
        check.getName(),
        kind,
        target,
        check.getDisk().getMinFreeBytes(),
        check.getIntervalMillis(),
        check.getTimeoutMillis(),
        check.getRise(),
        check.getFall());
  }

  /**
   * Converts the policy. A policy that this version does not know maps to the safe choice, STOP.
   */
  private static CoordinatorLossPolicy lossPolicy(io.baton.proto.v1.CoordinatorLoss lossPolicy) {
    return switch (lossPolicy) {
      case COORDINATOR_LOSS_HOLD_IF_FENCED -> CoordinatorLossPolicy.HOLD_IF_FENCED;
      case COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE -> CoordinatorLossPolicy.HOLD_IF_PEERS_AGREE;
      default -> CoordinatorLossPolicy.STOP;
    };
  }

  private static OfferedPeers peers(io.baton.proto.v1.PeerList list) {
    return new OfferedPeers(
        list.getRevision(),
        list.getPeersList().stream()
            .map(peer -> new PeerMember(peer.getMember(), peer.getIncarnation(), peer.getAddress()))
            .toList());
  }

  private static InboundMessage.AssignedLease assignedLease(Order assignedLease) {
    return new InboundMessage.AssignedLease(
        assignedLease.getSlot(),
        assignedLease.getEpoch(),
        assignedLease.getRevokedAtRevision() == 0 ? null : cause(assignedLease.getRevokeCause()),
        assignedLease.getReleaseRequestedAtRevision() == 0
            ? null
            : cause(assignedLease.getReleaseCause()),
        attempt(assignedLease),
        switch (assignedLease.getOverdue()) {
          case OVERDUE_UNSPECIFIED -> null;
          case OVERDUE_INTERRUPT -> InboundMessage.Overdue.INTERRUPT;
          case OVERDUE_STOP, UNRECOGNIZED -> InboundMessage.Overdue.STOP;
        });
  }

  private static InboundMessage.Attempt attempt(Order assignedLease) {
    if (!assignedLease.getRetry()) {
      return InboundMessage.Attempt.FIRST;
    }
    return assignedLease.getFirstRetry()
        ? InboundMessage.Attempt.FIRST_RETRY
        : InboundMessage.Attempt.LATER_RETRY;
  }

  private static Cause cause(io.baton.proto.v1.Cause cause) {
    return switch (cause) {
      case CAUSE_SWITCHOVER -> Cause.SWITCHOVER;
      case CAUSE_GROUP_DELETED -> Cause.GROUP_DELETED;
      case CAUSE_SUPERSEDED, CAUSE_PROVEN_DEAD -> Cause.SUPERSEDED;
      default -> Cause.REVOKED;
    };
  }

  private static InboundMessage ack(Ack ack) {
    return new InboundMessage.Ack(
        ack.getSession(),
        ack.getRevision(),
        ack.getNumber(),
        ack.getCoveredList().stream().map(InboundCodec::coverage).toList(),
        ack.hasTicket() ? ticket(ack.getTicket()) : null);
  }

  private static Ticket ticket(io.baton.proto.v1.Ticket ticket) {
    return new Ticket(ticket.getIndex(), ticket.getVoters(), ticket.getMaxTtlMillis());
  }

  private static InboundMessage.Coverage coverage(Coverage coverage) {
    return new InboundMessage.Coverage(
        coverage.getGroup(),
        coverage.getJoinRevision(),
        coverage.getTtlMillis(),
        coverage.getDrained());
  }

  private static InboundMessage joinAnswer(JoinAnswer answer) {
    return new InboundMessage.JoinAnswer(
        answer.getSession(),
        answer.getRevision(),
        answer.getJoinId(),
        answer.getGroup(),
        answer.hasJoined() ? coverage(answer.getJoined()) : null,
        answer.hasRefused() ? refused(answer.getGroup(), answer.getRefused()) : null,
        answer.hasTicket() ? ticket(answer.getTicket()) : null);
  }

  private static InboundMessage.JoinRefused refused(String group, ErrorDetail error) {
    if (error.getField().equals("join.claim")) {
      boolean deferred = error.getCode() == ErrorCode.ERROR_CODE_CONFLICT;
      return new InboundMessage.JoinRefused(
          deferred ? Reason.CLAIM_DEFERRED : Reason.CLAIM_REFUSED,
          ProblemCodec.of(error).withMessage(error.getMessage()));
    }
    Reason reason =
        switch (error.getCode()) {
          case ERROR_CODE_NOT_FOUND -> Reason.NOT_FOUND;
          case ERROR_CODE_ALREADY_EXISTS -> Reason.ALREADY_EXISTS;
          case ERROR_CODE_INVALID, ERROR_CODE_PRECONDITION, ERROR_CODE_DENIED, ERROR_CODE_LIMIT ->
              Reason.INVALID;
          default -> Reason.TRANSIENT;
        };
    return new InboundMessage.JoinRefused(reason, ProblemCodec.ofJoin(group, error));
  }

  private static InboundMessage groupView(GroupView view) {
    return new InboundMessage.GroupView(
        view.getSession(),
        view.getRevision(),
        view.getGroup(),
        view.getSlots(),
        view.getActiveList().stream().map(InboundCodec::activeMember).toList());
  }

  static ActiveMember activeMember(io.baton.proto.v1.ActiveMember active) {
    return new ActiveMember(
        active.getSlot(),
        active.getEpoch(),
        active.getMember(),
        active.getAddress(),
        active.getMetadataMap(),
        active.getStarted());
  }

  private static InboundMessage sessionGone(SessionGone gone) {
    String cause = gone.getCause().name().replace("CAUSE_", "");
    return new InboundMessage.SessionGone(gone.getSession(), gone.getRevision(), cause);
  }

  /** Determines why a stream was closed, from its status and the error detail in its trailers. */
  public static StreamCloseReason closeReason(Status status, @Nullable Metadata trailers) {
    ErrorDetail detail = detail(trailers);
    if (detail == null) {
      String text = StatusText.ofCoordinator(status);
      return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
          ? new StreamCloseReason.Overloaded(new AgentProblem(ProblemCode.UNAVAILABLE, text))
          : new Broken(
              isTlsFailure(status.getCause()) ? Broken.Kind.TLS : Broken.Kind.UNREACHABLE, text);
    }
    return switch (detail.getCode()) {
      case ERROR_CODE_NOT_LEADER -> new StreamCloseReason.NotLeader(hint(detail.getLeader()));
      case ERROR_CODE_WRONG_CLUSTER ->
          new StreamCloseReason.Refused(
              ProblemCodec.of(detail)
                  .withMessage(
                      "the coordinator belongs to a different cluster than the one that this agent joined ("
                          + detail.getMessage()
                          + "). If the cluster was replaced on purpose, restart this process"),
              detail.getDevClusterId());
      case ERROR_CODE_INVALID -> new StreamCloseReason.Refused(ProblemCodec.of(detail), "");
      case ERROR_CODE_OVERLOADED, ERROR_CODE_LIMIT, ERROR_CODE_DENIED, ERROR_CODE_UNAUTHENTICATED ->
          new StreamCloseReason.Overloaded(ProblemCodec.of(detail));
      case ERROR_CODE_READ_ONLY -> new Broken(Broken.Kind.READ_ONLY, detail.getMessage());
      default -> new Broken(describe(detail));
    };
  }

  /** A handshake that times out or is cut off shows a busy or absent coordinator. */
  private static boolean isTlsFailure(@Nullable Throwable cause) {
    return cause != null
        && !(cause instanceof SslHandshakeTimeoutException)
        && (cause instanceof SSLHandshakeException
            || cause instanceof NotSslRecordException
            || isTlsFailure(cause.getCause()));
  }

  private static KnownLeader hint(LeaderAddress leader) {
    return new KnownLeader(
        leader.getClusterId(),
        leader.getTerm(),
        leader.getAddress(),
        0,
        List.of(),
        leader.getSessions(),
        leader.getReconnectWindowMillis());
  }

  /** Returns the error detail in the trailers, or null if there is none. */
  public static @Nullable ErrorDetail detail(@Nullable Metadata trailers) {
    byte[] bytes = trailers == null ? null : trailers.get(ERROR_DETAIL);
    if (bytes == null) {
      return null;
    }
    try {
      return ErrorDetail.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      return ErrorDetail.newBuilder()
          .setMessage("cannot parse the error detail: " + e.getMessage())
          .build();
    }
  }

  /** Formats an error as one line, prefixed with the field that it refers to. */
  public static String describe(ErrorDetail error) {
    return error.getField().isEmpty()
        ? error.getMessage()
        : error.getField() + ": " + error.getMessage();
  }
}
