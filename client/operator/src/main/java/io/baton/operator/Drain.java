package io.baton.operator;

import io.baton.proto.v1.DrainResponse;
import java.time.Duration;
import java.util.function.Consumer;

/** A drain that the cluster has taken. It goes on whether or not somebody waits for it. */
public interface Drain {
  /** The cluster's answer to the order. */
  DrainResponse begun();

  /**
   * Blocks until who is drained holds no lease.
   *
   * @param patience counted from when the order was sent
   * @throws OperatorException {@link ExitCode#OUTCOME_OPEN}: the time is up; it names what is left
   */
  default void await(Duration patience) {
    await(patience, line -> {});
  }

  /** The same, and tells on this thread whom it waits for. */
  void await(Duration patience, Consumer<String> progress);

  /** The same, but the time begins anew with each lease that leaves. */
  void awaitWhileLeasesLeave(Duration patience, Consumer<String> progress);
}
