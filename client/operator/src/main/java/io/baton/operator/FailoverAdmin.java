package io.baton.operator;

import io.baton.proto.v1.AcknowledgeRequest;
import io.baton.proto.v1.AcknowledgeResponse;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.FailoverResponse;
import io.baton.proto.v1.PauseRequest;
import io.baton.proto.v1.PauseResponse;
import io.baton.proto.v1.RevokeRequest;
import io.baton.proto.v1.RevokeResponse;

/**
 * Inspects and overrides automatic failover. Obtain an instance from {@link Operator#failovers}.
 * For a planned handover, use {@link Operator#switchover(String, String)} or {@link
 * Operator#drain(String, String)} instead.
 *
 * <p>A call returns once the cluster has accepted it, and does not wait for a member to become
 * active. Calls block, retry and fail as {@link Operator} describes. A call that names an unknown
 * group fails with {@link ExitCode#NOT_FOUND}.
 *
 * <p>Instances are thread-safe. Do not implement this interface, because later versions will add
 * methods.
 */
public interface FailoverAdmin {
  /**
   * Returns which member would get a group's first slot now, and the rule that chooses or excludes
   * each member.
   */
  default ExplainResponse explain(String group) {
    return explain(ExplainRequest.newBuilder().setGroup(group).build());
  }

  /** Explains the choice for any slot, either now or in a past decision. */
  ExplainResponse explain(ExplainRequest request);

  /**
   * Grants a group's first slot if it is waiting for an operator, or moves it if its holder is
   * unhealthy.
   *
   * @param to the id of the member to promote even if it is unhealthy or lagging, or an empty
   *     string for the best candidate
   * @throws OperatorException with {@link ExitCode#PRECONDITION} if the holder is healthy, if a
   *     replication rule excludes the member, or if there is no candidate
   */
  default FailoverResponse failover(String group, String to) {
    return failover(FailoverRequest.newBuilder().setGroup(group).setTo(to).build());
  }

  /**
   * Starts a failover with all options. Set {@code holder_is_dead} only if the previous holder's
   * process has certainly exited.
   */
  FailoverResponse failover(FailoverRequest request);

  /**
   * Promotes a member of a group with replication, even if it may lack acknowledged writes. {@link
   * #explain(String)} returns each member's lag, and the history records the loss.
   *
   * @param to the id of the member to promote
   * @throws OperatorException with {@link ExitCode#PRECONDITION} if the holder is healthy, or if
   *     the member has reported no position
   */
  default FailoverResponse failoverAcceptingDataLoss(String group, String to) {
    return failover(
        FailoverRequest.newBuilder().setGroup(group).setTo(to).setAcceptDataLoss(true).build());
  }

  /**
   * Revokes the lease of a group's first slot, even if no other member can take over. Sharded and
   * all-active groups do not support this.
   *
   * @throws OperatorException with {@link ExitCode#PRECONDITION} if the slot is free
   */
  default RevokeResponse revoke(String group) {
    return revoke(RevokeRequest.newBuilder().setGroup(group).build());
  }

  /**
   * Revokes the lease of any slot.
   *
   * @throws OperatorException with {@link ExitCode#PRECONDITION} if the slot is free, or if {@code
   *     from} is set and another member holds the slot
   */
  RevokeResponse revoke(RevokeRequest request);

  /**
   * Pauses automatic failover until it is {@linkplain #resume(String) resumed}.
   *
   * @param group the group's name, or an empty string for the whole cluster
   */
  default PauseResponse pause(String group) {
    return pause(PauseRequest.newBuilder().setGroup(group).build());
  }

  /**
   * Pauses automatic failover, optionally for a limited time. The request's {@code resume} field is
   * ignored.
   *
   * @throws OperatorException with {@link ExitCode#USAGE} if the time exceeds 30 days
   */
  PauseResponse pause(PauseRequest request);

  /**
   * Resumes automatic failover. A pause of a group and a pause of the cluster must be ended
   * separately.
   *
   * @param group the group's name, or an empty string for the whole cluster
   */
  default PauseResponse resume(String group) {
    return resume(PauseRequest.newBuilder().setGroup(group).build());
  }

  /**
   * Resumes automatic failover like {@link #resume(String)}. The client sets the request's {@code
   * resume} field.
   */
  PauseResponse resume(PauseRequest request);

  /**
   * Lets a group grant leases again after it exceeded its flap budget, or after a rolled-back data
   * directory was detected.
   */
  default AcknowledgeResponse acknowledge(String group) {
    return acknowledge(AcknowledgeRequest.newBuilder().setGroup(group).build());
  }

  /** Acknowledges a group's failovers like {@link #acknowledge(String)}. */
  AcknowledgeResponse acknowledge(AcknowledgeRequest request);
}
