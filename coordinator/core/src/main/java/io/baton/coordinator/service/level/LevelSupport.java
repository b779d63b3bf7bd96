package io.baton.coordinator.service.level;

/**
 * What a coordinator reports about the feature levels that it supports.
 *
 * @param level the highest level that it supports, or 0 if it did not respond
 * @param uptimeMillis for how long it has been running, and so has certainly supported that level
 */
public record LevelSupport(int level, long uptimeMillis) {
  /** Stands for a coordinator that did not respond, or that has lost its data. */
  public static final LevelSupport NONE = new LevelSupport(0, 0);
}
