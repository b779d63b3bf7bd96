package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.Rollout;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.OnDemoteDeadline;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.Failback;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.LapseCause;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.RolloutState;
import org.jspecify.annotations.Nullable;

/**
 * Converts enums between their protobuf and internal forms. A protobuf constant has the name of the
 * internal one with a prefix, which a test checks for each of them.
 */
final class WireEnums {
  private WireEnums() {}

  static Cause cause(@Nullable ChangeCause cause) {
    return Cause.valueOf("CAUSE_" + nameOf(cause));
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

  static Readiness readiness(MemberReadiness readiness) {
    return Readiness.valueOf("READINESS_" + readiness.name());
  }

  static MemberReadiness readiness(String field, Readiness readiness) {
    return switch (readiness) {
      case READINESS_SYNCING -> MemberReadiness.SYNCING;
      case READINESS_READY -> MemberReadiness.READY;
      case READINESS_UNHEALTHY -> MemberReadiness.UNHEALTHY;
      case READINESS_UNSPECIFIED -> throw InvalidRequestException.field(field, "is missing");
      case UNRECOGNIZED -> throw unknown(field);
    };
  }

  static Mode mode(GroupMode mode) {
    return Mode.valueOf("MODE_" + mode.name());
  }

  /** Decodes a group mode. An unspecified value keeps the current one. */
  static GroupMode mode(String field, Mode mode, GroupMode current) {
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
    return FailoverKind.valueOf("FAILOVER_KIND_" + kind.name());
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
    return Failback.valueOf("FAILBACK_" + failback.name());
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
    return CoordinatorLoss.valueOf("COORDINATOR_LOSS_" + loss.name());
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
    return io.baton.proto.v1.OnDemoteDeadline.valueOf("ON_DEMOTE_DEADLINE_" + policy.name());
  }

  private static String nameOf(@Nullable Enum<?> constant) {
    return constant == null ? "UNSPECIFIED" : constant.name();
  }

  private static InvalidRequestException unknown(String field) {
    return InvalidRequestException.field(
        field, "has a value that this coordinator version does not support");
  }

  static io.baton.proto.v1.Obstacle obstacle(Obstacle.@Nullable Kind kind) {
    return io.baton.proto.v1.Obstacle.valueOf("OBSTACLE_" + nameOf(kind));
  }

  static RolloutState rollout(Rollout.@Nullable State state) {
    return RolloutState.valueOf("ROLLOUT_STATE_" + nameOf(state));
  }
}
