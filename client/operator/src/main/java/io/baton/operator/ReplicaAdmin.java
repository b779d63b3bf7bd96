package io.baton.operator;

import io.baton.proto.v1.ForgetReplicaRequest;
import io.baton.proto.v1.ForgetReplicaResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Routine work on the members of a group with replication. Obtain an instance from {@link
 * Operator#replicas}.
 *
 * <pre>{@code
 * operator.replicas().restartAll("db", ReplicaTaskOptions.timeout(Duration.ofMinutes(10)));
 * }</pre>
 *
 * <p>A restart or a reclone blocks until the member serves again. A replica is then READY and
 * follows the primary. If it was in the in-sync set, it is back in it, unless another member has
 * taken the last place. These calls throw an {@link OperatorException} with:
 *
 * <ul>
 *   <li>{@link ExitCode#PRECONDITION} if the group has no running primary, if a member does not
 *       support the task, or if the task would block writes under {@code min-in-sync};
 *   <li>{@link ExitCode#FAILED} if the task fails, if the member leaves, or if a primary loses its
 *       lease;
 *   <li>{@link ExitCode#OUTCOME_OPEN} if the timeout expires. The current task then continues.
 * </ul>
 *
 * <p>All calls retry and fail as {@link Operator} describes. Instances are thread-safe. Do not
 * implement this interface, because later versions will add methods.
 */
public interface ReplicaAdmin {
  /**
   * A task after which the member serves again.
   *
   * @param primary whether the member was the primary
   * @param took the time from the request until the member served again
   */
  record CompletedTask(String member, boolean primary, Duration took) {}

  /**
   * The result of a restart or a reclone.
   *
   * @param tasks the tasks in the order in which they ran
   * @param skipped the members that a forced rolling restart left out, because they cannot restart
   * @param restartReasons why members of the group still need a restart, by member id
   */
  record Result(
      List<CompletedTask> tasks, List<String> skipped, Map<String, String> restartReasons) {}

  /** Restarts one member's service. A primary keeps its lease, but takes no writes meanwhile. */
  Result restart(String group, String member, ReplicaTaskOptions options);

  /**
   * Restarts the services of all present members, one at a time: the replicas, then the primary,
   * and then each replica that still reports a reason for a restart. It stops at the first failure.
   */
  Result restartAll(String group, ReplicaTaskOptions options);

  /** Replaces a replica's data with a new copy of the primary's. */
  Result reclone(String group, String member, ReplicaTaskOptions options);

  /**
   * Deletes the record of an absent member's copy, so that the primary retains no log for it.
   *
   * @throws OperatorException with {@link ExitCode#PRECONDITION} if the member is present or in the
   *     in-sync set, or if the group has no running primary
   */
  default ForgetReplicaResponse forget(String group, String member) {
    return forget(ForgetReplicaRequest.newBuilder().setGroup(group).setMember(member).build());
  }

  /** Forgets a copy like {@link #forget(String, String)}. */
  ForgetReplicaResponse forget(ForgetReplicaRequest request);
}
