package io.baton.simulation;

import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Gives each seed its own scenario, by drawing every feature independently with probability 1/2.
 *
 * @param with the features that every seed has
 * @param without the features that no seed has
 */
record FeatureMix(Set<Feature> with, Set<Feature> without) {
  /** Draws all features. */
  static final FeatureMix ANY = new FeatureMix(Set.of(), Set.of());

  /** Separates the draws from the other random streams that are derived from a seed. */
  private static final long STREAM = 0x6665617475726573L;

  FeatureMix {
    for (Feature each : with) {
      if (without.contains(each)) {
        throw new IllegalArgumentException(each.keyword() + " is both required and excluded");
      }
    }
  }

  Scenario draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed ^ STREAM);
    Set<Feature> features = EnumSet.noneOf(Feature.class);
    for (Feature each : Feature.values()) {
      if (random.nextBoolean()) {
        features.add(each);
      }
    }
    features.addAll(with);
    features.removeAll(without);
    return Scenario.mixed(features);
  }
}
