package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.Rollout;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.OnDemoteDeadline;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.Failback;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.LapseCause;
import org.jspecify.annotations.Nullable;

/**
 * Converts enums between their protobuf and internal forms. Every switch is exhaustive, so a new
 * constant causes a compile error until it is mapped.
 */
final class WireEnums {
  private WireEnums() {}

  static io.baton.proto.v1.Cause cause(@Nullable ChangeCause cause) {
    return cause == null ? io.baton.proto.v1.Cause.CAUSE_UNSPECIFIED : encodeCause(cause);
  }

  private static io.baton.proto.v1.Cause encodeCause(ChangeCause cause) {
    return switch (cause) {
      case REQUESTED -> io.baton.proto.v1.Cause.CAUSE_REQUESTED;
      case SWITCHOVER -> io.baton.proto.v1.Cause.CAUSE_SWITCHOVER;
      case SESSION_EXPIRED -> io.baton.proto.v1.Cause.CAUSE_SESSION_EXPIRED;
      case LAPSED -> io.baton.proto.v1.Cause.CAUSE_LAPSED;
      case PROMOTION_FAILED -> io.baton.proto.v1.Cause.CAUSE_PROMOTION_FAILED;
      case RESIGNED -> io.baton.proto.v1.Cause.CAUSE_RESIGNED;
      case LEFT -> io.baton.proto.v1.Cause.CAUSE_LEFT;
      case GROUP_DELETED -> io.baton.proto.v1.Cause.CAUSE_GROUP_DELETED;
      case SUPERSEDED -> io.baton.proto.v1.Cause.CAUSE_SUPERSEDED;
      case PROVEN_DEAD -> io.baton.proto.v1.Cause.CAUSE_PROVEN_DEAD;
      case STOPPED -> io.baton.proto.v1.Cause.CAUSE_STOPPED;
      case FORCED -> io.baton.proto.v1.Cause.CAUSE_FORCED;
      case FREE_SLOT -> io.baton.proto.v1.Cause.CAUSE_FREE_SLOT;
      case JOINED -> io.baton.proto.v1.Cause.CAUSE_JOINED;
      case CLUSTER_FORMED -> io.baton.proto.v1.Cause.CAUSE_CLUSTER_FORMED;
      case SELF_SUSPICION -> io.baton.proto.v1.Cause.CAUSE_SELF_SUSPICION;
      case DISCONNECTED -> io.baton.proto.v1.Cause.CAUSE_DISCONNECTED;
      case UNHEALTHY -> io.baton.proto.v1.Cause.CAUSE_UNHEALTHY;
      case DRAINED -> io.baton.proto.v1.Cause.CAUSE_DRAINED;
      case REVOKED -> io.baton.proto.v1.Cause.CAUSE_REVOKED;
      case FAILOVER -> io.baton.proto.v1.Cause.CAUSE_FAILOVER;
      case ROLLOUT -> io.baton.proto.v1.Cause.CAUSE_ROLLOUT;
      case ROLE_UNUSED -> io.baton.proto.v1.Cause.CAUSE_ROLE_UNUSED;
      case FAILBACK -> io.baton.proto.v1.Cause.CAUSE_FAILBACK;
      case REBALANCED -> io.baton.proto.v1.Cause.CAUSE_REBALANCED;
      case SPEC_CHANGED -> io.baton.proto.v1.Cause.CAUSE_SPEC_CHANGED;
      case FLAPPING -> io.baton.proto.v1.Cause.CAUSE_FLAPPING;
      case DEADLINE_PASSED -> io.baton.proto.v1.Cause.CAUSE_DEADLINE_PASSED;
      case SERVICE_FAILED -> io.baton.proto.v1.Cause.CAUSE_SERVICE_FAILED;
      case CRASHED -> io.baton.proto.v1.Cause.CAUSE_CRASHED;
      case HANDOVER_ABORTED -> io.baton.proto.v1.Cause.CAUSE_HANDOVER_ABORTED;
    };
  }

  static ChangeCause cause(String field, LapseCause cause) {
    return switch (cause) {
      case LAPSE_CAUSE_DEADLINE, LAPSE_CAUSE_LOST -> ChangeCause.LAPSED;
      case LAPSE_CAUSE_PROMOTION_FAILED, LAPSE_CAUSE_PROMOTION_TIMEOUT ->
          ChangeCause.PROMOTION_FAILED;
      case LAPSE_CAUSE_RESIGNED -> ChangeCause.RESIGNED;
      case LAPSE_CAUSE_CLOSING -> ChangeCause.LEFT;
      case LAPSE_CAUSE_UNSPECIFIED -> throw InvalidRequestException.field(field, "is missing");
      case UNRECOGNIZED -> throw unknown(field);
    };
  }

  static io.baton.proto.v1.Readiness readiness(MemberReadiness readiness) {
    return switch (readiness) {
      case SYNCING -> io.baton.proto.v1.Readiness.READINESS_SYNCING;
      case READY -> io.baton.proto.v1.Readiness.READINESS_READY;
      case UNHEALTHY -> io.baton.proto.v1.Readiness.READINESS_UNHEALTHY;
    };
  }

  static MemberReadiness readiness(String field, io.baton.proto.v1.Readiness readiness) {
    return switch (readiness) {
      case READINESS_SYNCING -> MemberReadiness.SYNCING;
      case READINESS_READY -> MemberReadiness.READY;
      case READINESS_UNHEALTHY -> MemberReadiness.UNHEALTHY;
      case READINESS_UNSPECIFIED -> throw InvalidRequestException.field(field, "is missing");
      case UNRECOGNIZED -> throw unknown(field);
    };
  }

  static io.baton.proto.v1.Mode mode(GroupMode mode) {
    return switch (mode) {
      case ACTIVE_PASSIVE -> io.baton.proto.v1.Mode.MODE_ACTIVE_PASSIVE;
      case N_ACTIVE -> io.baton.proto.v1.Mode.MODE_N_ACTIVE;
      case SHARDED -> io.baton.proto.v1.Mode.MODE_SHARDED;
      case ALL_ACTIVE -> io.baton.proto.v1.Mode.MODE_ALL_ACTIVE;
    };
  }

  /** Decodes a group mode. An unspecified value keeps the current one. */
  static GroupMode mode(String field, io.baton.proto.v1.Mode mode, GroupMode current) {
    return switch (mode) {
      case MODE_ACTIVE_PASSIVE -> GroupMode.ACTIVE_PASSIVE;
      case MODE_N_ACTIVE -> GroupMode.N_ACTIVE;
      case MODE_SHARDED -> GroupMode.SHARDED;
      case MODE_ALL_ACTIVE -> GroupMode.ALL_ACTIVE;
      case MODE_UNSPECIFIED -> current;
      case UNRECOGNIZED -> throw unknown(field);
    };
  }

  static FailoverKind kind(FailoverPolicy.Kind kind) {
    return switch (kind) {
      case AUTOMATIC -> FailoverKind.FAILOVER_KIND_AUTOMATIC;
      case MANUAL -> FailoverKind.FAILOVER_KIND_MANUAL;
      case OBSERVE -> FailoverKind.FAILOVER_KIND_OBSERVE;
    };
  }

  /** Decodes a failover kind. An unspecified value keeps the current one. */
  static FailoverPolicy.Kind kind(String field, FailoverKind kind, FailoverPolicy.Kind current) {
    return switch (kind) {
      case FAILOVER_KIND_AUTOMATIC -> FailoverPolicy.Kind.AUTOMATIC;
      case FAILOVER_KIND_MANUAL -> FailoverPolicy.Kind.MANUAL;
      case FAILOVER_KIND_OBSERVE -> FailoverPolicy.Kind.OBSERVE;
      case FAILOVER_KIND_UNSPECIFIED -> current;
      case UNRECOGNIZED -> throw unknown(field);
    };
  }

  static Failback failback(FailoverPolicy.Failback failback) {
    return switch (failback) {
      case STAY -> Failback.FAILBACK_STAY;
      case PREFERRED -> Failback.FAILBACK_PREFERRED;
    };
  }

  /** Decodes a failback policy. An unspecified value keeps the current one. */
  static FailoverPolicy.Failback failback(
      String field, Failback failback, FailoverPolicy.Failback current) {
    return switch (failback) {
      case FAILBACK_STAY -> FailoverPolicy.Failback.STAY;
      case FAILBACK_PREFERRED -> FailoverPolicy.Failback.PREFERRED;
      case FAILBACK_UNSPECIFIED -> current;
      case UNRECOGNIZED -> throw unknown(field);
    };
  }

  static CoordinatorLoss loss(FailoverPolicy.CoordinatorLoss loss) {
    return switch (loss) {
      case STOP -> CoordinatorLoss.COORDINATOR_LOSS_STOP;
      case HOLD_IF_FENCED -> CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_FENCED;
      case HOLD_IF_PEERS_AGREE -> CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE;
    };
  }

  /**
   * Decodes the policy for the loss of all coordinators. An unspecified value keeps the current
   * one.
   */
  static FailoverPolicy.CoordinatorLoss loss(
      String field, CoordinatorLoss loss, FailoverPolicy.CoordinatorLoss current) {
    return switch (loss) {
      case COORDINATOR_LOSS_STOP -> FailoverPolicy.CoordinatorLoss.STOP;
      case COORDINATOR_LOSS_HOLD_IF_FENCED -> FailoverPolicy.CoordinatorLoss.HOLD_IF_FENCED;
      case COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE ->
          FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE;
      case COORDINATOR_LOSS_UNSPECIFIED -> current;
      case UNRECOGNIZED -> throw unknown(field);
    };
  }

  static io.baton.proto.v1.OnDemoteDeadline onDeadline(OnDemoteDeadline policy) {
    return switch (policy) {
      case FORCE -> io.baton.proto.v1.OnDemoteDeadline.ON_DEMOTE_DEADLINE_FORCE;
      case ABORT -> io.baton.proto.v1.OnDemoteDeadline.ON_DEMOTE_DEADLINE_ABORT;
    };
  }

  private static InvalidRequestException unknown(String field) {
    return InvalidRequestException.field(
        field, "has a value that this coordinator version does not support");
  }

  static io.baton.proto.v1.Obstacle obstacle(Obstacle.@Nullable Kind kind) {
    return io.baton.proto.v1.Obstacle.valueOf(
        "OBSTACLE_" + (kind == null ? "UNSPECIFIED" : kind.name()));
  }

  static io.baton.proto.v1.RolloutState rollout(Rollout.@Nullable State state) {
    return io.baton.proto.v1.RolloutState.valueOf(
        "ROLLOUT_STATE_" + (state == null ? "UNSPECIFIED" : state.name()));
  }
}
