package io.baton.simulation.invariant;

import io.baton.coordinator.state.spec.FeatureLevel;

/**
 * A promise of the manual that the product is known to break. Up to the given feature level, such a
 * violation is counted and reported with its first seed, and the run continues. Above that level,
 * it fails the run like any other.
 */
public enum KnownViolation {
  /**
   * A copy is promoted although an available one has more acknowledged writes, because the policy
   * is applied before the positions are compared, or because a lineage misrepresents the data.
   * {@link Vacancy#explain} lists the circumstances. The decisions of level 3 are frozen.
   */
  STALE_PROMOTION(FeatureLevel.THIRD);

  private final int lastLevel;

  KnownViolation(int lastLevel) {
    this.lastLevel = lastLevel;
  }

  boolean isToleratedAt(int clusterLevel) {
    return clusterLevel <= lastLevel;
  }
}
