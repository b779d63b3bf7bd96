package io.baton.operator;

import io.baton.proto.v1.SwitchoverResponse;
import java.time.Duration;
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
   */
  record Result(String active, long epoch, Duration took, Duration withoutActive) {}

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
   * @throws OperatorException it came to nothing, or another is active than was asked for; {@link
   *     ExitCode#OUTCOME_OPEN}: the time is up
   */
  default Result await(Duration patience) {
    return await(patience, step -> {});
  }

  /** The same, and tells each step on this thread. */
  Result await(Duration patience, Consumer<Step> steps);
}
