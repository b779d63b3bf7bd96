package io.baton.operator;

import io.baton.proto.v1.Incident;
import io.baton.proto.v1.SwitchoverResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A switchover that the cluster has accepted. The switchover continues whether or not the caller
 * waits for it.
 */
public interface Switchover {
  /**
   * The result of a completed switchover.
   *
   * @param active the id of the member that is now active
   * @param epoch the epoch of the new lease
   * @param took the time from the request until the start of the new member had succeeded, by the
   *     coordinators' wall clock
   * @param withoutActive the time from the end of the old lease until the new member reported its
   *     start; for the downtime of the work, see {@link Switchover#incident}
   * @param forcedStop present if the former holder did not stop cleanly
   */
  record Result(
      String active,
      long epoch,
      Duration took,
      Duration withoutActive,
      Optional<ForcedStop> forcedStop) {
    /** Creates the result of a handover whose former holder stopped cleanly. */
    public Result(String active, long epoch, Duration took, Duration withoutActive) {
      this(active, epoch, took, withoutActive, Optional.empty());
    }
  }

  /**
   * A progress report of a switchover.
   *
   * @param text a human-readable line that describes the step
   * @param waits whether the handover has not begun yet because it is waiting for a candidate
   */
  record Step(String text, boolean waits) {}

  /** Returns the cluster's response to the switchover request. */
  SwitchoverResponse response();

  /**
   * Blocks until the new member is active, and its lease is not {@code unconfirmed}.
   *
   * @param timeout the maximum time to wait, measured from when the switchover request was sent
   * @throws OperatorException with {@link ExitCode#FAILED} if the handover was aborted or dropped,
   *     if the role returned to the former holder, or if a member other than the requested one
   *     became active, or the holder has not stopped after a second {@code demote-deadline}, in
   *     which case the handover stays pending; with {@link ExitCode#OUTCOME_OPEN} if the timeout
   *     expired, in which case the handover continues
   */
  default Result await(Duration timeout) {
    return await(timeout, step -> {});
  }

  /**
   * Blocks until the new member is active, and reports progress.
   *
   * @param timeout the maximum time to wait, measured from when the switchover request was sent
   * @param steps receives each step, on the calling thread
   * @throws OperatorException in the same cases as {@link #await(Duration)}
   */
  Result await(Duration timeout, Consumer<Step> steps);

  /**
   * Blocks until the new member is active, and extends the timeout while the holder is finishing
   * its work. The wait therefore covers the group's {@code demote-deadline}.
   *
   * @param timeout the maximum time to wait without progress, beyond what the group allows
   * @param steps receives each step, on the calling thread
   * @throws OperatorException in the same cases as {@link #await(Duration)}
   */
  Result awaitWhileHolderFinishes(Duration timeout, Consumer<Step> steps);

  /**
   * Returns what the promotion of the new active member discarded, if a wait has observed that. It
   * can happen if the former holder fails during the switchover.
   */
  Optional<DiscardedLog> discarded();

  /**
   * Reads the coordinators' record of the handover, which has its downtime. Call it after a wait
   * has succeeded. It is empty if the record cannot be read, or the cluster is below feature level
   * 7.
   */
  Optional<Incident> incident();
}
