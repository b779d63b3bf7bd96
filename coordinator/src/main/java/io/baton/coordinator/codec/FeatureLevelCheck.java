package io.baton.coordinator.codec;

import io.baton.coordinator.state.spec.FeatureLevel;

/** Refuses what was written by a feature level that this version does not know. */
final class FeatureLevelCheck {
  private FeatureLevelCheck() {}

  /**
   * Returns if this version knows the level.
   *
   * @param version the first that does, as far as the data says
   */
  static void requireKnown(int level, String version) throws CorruptDataException {
    if (level > FeatureLevel.LATEST) {
      throw new CorruptDataException(
          "this data is of feature level %d: start Baton %s here; this is %s, which knows level %d"
              .formatted(
                  level,
                  version.isEmpty() ? "in a newer version" : version + " or later",
                  FeatureLevel.version(FeatureLevel.LATEST),
                  FeatureLevel.LATEST));
    }
  }
}
