package io.baton.coordinator.state.spec;

import java.util.List;

/**
 * Defines the feature levels. All coordinators of a cluster, whatever their versions, write only
 * log entries that the cluster's level supports, and decide commands by the rules of that level. A
 * coordinator that encounters an unknown level must stop, because it would decide differently from
 * the others.
 *
 * <p>{@link ReplayRule} lists the decisions that each level changed. The numbered constants are for
 * tests of those rules and of stored data.
 */
public final class FeatureLevel {
  /** The level of version 0.1.0. */
  public static final int FIRST = 1;

  /** The level of version 0.2.0. */
  public static final int SECOND = 2;

  /** The level of version 0.3.0. */
  public static final int THIRD = 3;

  /** The level of version 0.4.0. */
  public static final int FOURTH = 4;

  /** The level of version 0.5.0. */
  public static final int FIFTH = 5;

  /** The level of version 0.6.0. Its decisions and those of all earlier levels are frozen. */
  public static final int SIXTH = 6;

  /** The level of version 0.7.0, which is not released yet. */
  public static final int SEVENTH = 7;

  /** The highest level that this version supports. */
  public static final int LATEST = SEVENTH;

  private static final List<String> VERSIONS =
      List.of("0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0");

  private FeatureLevel() {}

  /**
   * Returns the first Baton version that supports the level, which must not exceed {@link #LATEST}.
   */
  public static String version(int level) {
    return VERSIONS.get(level - FIRST);
  }
}
