package io.baton.operator;

import io.baton.proto.v1.DrainResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A drain that the cluster has taken. It goes on whether or not somebody waits for it. */
public interface Drain {
  /** The cluster's answer to the order. */
  DrainResponse begun();

  /**
   * Blocks until who is drained holds no lease.
   *
   * @param patience counted from when the order was sent
   * @throws OperatorException {@link ExitCode#FAILED} if one of the handovers was aborted; {@link
   *     ExitCode#OUTCOME_OPEN} if the timeout expired, in which case the drain continues
   */
  default void await(Duration patience) {
    await(patience, line -> {});
  }

  /** The same, and tells on this thread whom it waits for. */
  void await(Duration patience, Consumer<String> progress);

  /**
   * Like {@link #await(Duration, Consumer)}, but the timeout restarts whenever a lease leaves, and
   * does not run while a holder is finishing its work. The wait therefore covers each group's
   * {@code demote-deadline}.
   */
  void awaitWhileLeasesLeave(Duration patience, Consumer<String> progress);

  /** Returns the holders that did not stop cleanly, as far as waiting has observed them. */
  default List<ForcedStop> forcedStops() {
    return List.of();
  }
}
