package io.baton.coordinator.state.spec;

import java.util.List;

/**
 * Feature levels. All coordinators of a cluster log what its level knows, and decide by its rules,
 * whatever version each of them is. Who meets a level that it does not know can't go on: it would
 * decide differently.
 */
public final class FeatureLevel {
  /** What version 0.1.0 does. */
  public static final int FIRST = 1;

  /** What version 0.2.0 brings; docs/operations/upgrading.md says what that is. */
  public static final int SECOND = 2;

  /** What version 0.3.0 adds: planned handovers that wait for the holder. */
  public static final int THIRD = 3;

  /** The highest that this version knows. */
  public static final int LATEST = THIRD;

  private static final List<String> VERSIONS = List.of("0.1.0", "0.2.0", "0.3.0");

  private FeatureLevel() {}

  /** The first version that knows the level, which this one does. */
  public static String version(int level) {
    return VERSIONS.get(level - FIRST);
  }
}
