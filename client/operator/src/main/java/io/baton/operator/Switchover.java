package io.baton.operator;

import io.baton.proto.v1.SwitchoverResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** A switchover that the cluster has taken. It goes on whether or not somebody waits for it. */
public interface Switchover {
  /**
   * How it has ended.
   *
   * @param active who has started
   * @param epoch of its lease
   * @param took from the order to step down until then, by the coordinators' wall clock
   * @param withoutActive how much of that nobody was active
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
   * Something has happened on the way.
   *
   * @param text a line for people
   * @param waits whether it has yet to begin, for want of a candidate
   */
  record Step(String text, boolean waits) {}

  /** The cluster's answer to the order. */
  SwitchoverResponse begun();

  /**
   * Blocks until the new active has started.
   *
   * @param patience counted from when the order was sent
   * @throws OperatorException {@link ExitCode#FAILED} if the handover was aborted or dropped, or if
   *     a member other than the requested one became active; {@link ExitCode#OUTCOME_OPEN} if the
   *     timeout expired, in which case the handover continues
   */
  default Result await(Duration patience) {
    return await(patience, step -> {});
  }

  /** The same, and tells each step on this thread. */
  Result await(Duration patience, Consumer<Step> steps);

  /**
   * Like {@link #await(Duration, Consumer)}, but extends the timeout while the holder is finishing
   * its work, so that the wait covers the group's {@code demote-deadline}.
   *
   * @param patience the time allowed for the rest of the handover
   */
  default Result awaitWhileHolderFinishes(Duration patience, Consumer<Step> steps) {
    return await(patience, steps);
  }
}
