package io.baton.operator;

import io.baton.proto.v1.DrainResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * A drain that the cluster has accepted. The drain continues whether or not the caller waits for
 * it. Only one thread at a time may wait.
 */
public interface Drain {
  /** Returns the cluster's response to the drain request. */
  DrainResponse response();

  /**
   * Blocks until the drained members hold no lease, and every successor works. It does not wait for
   * locks.
   *
   * @param timeout the maximum time to wait, measured from when the drain request was sent
   * @throws OperatorException with {@link ExitCode#FAILED} if one of the handovers was aborted, a
   *     holder has not stopped after a second {@code demote-deadline}, a role returned to a drained
   *     member, or all successors are known to fail (see {@code Member.obstacle}); or with {@link
   *     ExitCode#OUTCOME_OPEN} if the timeout expired, in which case the drain continues
   */
  default void await(Duration timeout) {
    await(timeout, line -> {});
  }

  /**
   * Blocks until the drained members hold no lease, and reports progress.
   *
   * @param timeout the maximum time to wait, measured from when the drain request was sent
   * @param progress receives human-readable lines that name the remaining holders, on the calling
   *     thread
   * @throws OperatorException in the same cases as {@link #await(Duration)}
   */
  void await(Duration timeout, Consumer<String> progress);

  /**
   * Blocks until the drained members hold no lease, for as long as the drain makes progress. The
   * timeout restarts whenever a lease moves away, and does not run while a holder is finishing its
   * work. The wait therefore covers each group's {@code demote-deadline}.
   *
   * @param timeout the maximum time to wait without progress
   * @param progress receives human-readable lines that name the remaining holders, on the calling
   *     thread
   * @throws OperatorException in the same cases as {@link #await(Duration)}
   */
  void awaitWhileLeasesLeave(Duration timeout, Consumer<String> progress);

  /**
   * Returns the holders that did not stop cleanly. The list has only the stops that were observed
   * while waiting.
   */
  List<ForcedStop> forcedStops();

  /**
   * Returns the promotions of successors that discarded a part of the log, as far as they were
   * observed while waiting. That can happen if a holder fails during its handover.
   */
  List<DiscardedLog> discarded();
}
