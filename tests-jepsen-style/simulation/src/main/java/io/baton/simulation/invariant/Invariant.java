package io.baton.simulation.invariant;

import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import org.jspecify.annotations.Nullable;

/**
 * A property that must hold at every instant of a run. Subclasses receive events and record
 * violations.
 */
public abstract class Invariant {
  private @Nullable String violation;

  /** Records a violation. Only the first one is kept. */
  protected final void recordViolation(String description) {
    if (violation == null) {
      violation = description;
    }
  }

  /**
   * Records a violation, or only counts it if it is known at the feature level.
   *
   * @param known the known violation of which this is an instance, or null if there is none
   * @param level the feature level at which the decision was made
   */
  protected final void recordViolation(
      String description, @Nullable KnownViolation known, int level, SimulatedCluster cluster) {
    if (known == null || !known.isToleratedAt(level)) {
      recordViolation(description);
      return;
    }
    String finding =
        "%s at %d ms: %s"
            .formatted(name(), cluster.scheduler().now() / SimScheduler.MILLI, description);
    cluster.trace("known", () -> finding);
    cluster.coverage().knownViolations().record(known, cluster.seed(), finding);
  }

  /** Returns the description of the first violation, or null if there is none. */
  public final @Nullable String violation() {
    return violation;
  }

  /** Returns the name under which a violation is reported. */
  public final String name() {
    return getClass().getSimpleName();
  }
}
