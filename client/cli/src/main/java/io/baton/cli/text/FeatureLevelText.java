package io.baton.cli.text;

import io.baton.proto.v1.KnownLevel;
import io.baton.proto.v1.RaiseLevelResponse;
import java.util.stream.Collectors;

/** Describes the cluster's feature level, and whether it can be raised. */
public final class FeatureLevelText {
  private FeatureLevelText() {}

  /** Returns the description, without a trailing line break. */
  public static String text(RaiseLevelResponse levels) {
    String current = "The cluster is at feature level " + levels.getLevel() + ".";
    if (levels.getPossible() > levels.getLevel()) {
      return current + "\n" + raiseHint(levels.getPossible());
    }
    String behind =
        levels.getCoordinatorsList().stream()
            .filter(supportedLevel -> supportedLevel.getLevel() <= levels.getLevel())
            .map(FeatureLevelText::supportedLevel)
            .collect(Collectors.joining(", "));
    boolean anySupportsHigherLevel =
        levels.getCoordinatorsList().stream().anyMatch(c -> c.getLevel() > levels.getLevel());
    return anySupportsHigherLevel ? current + " It cannot be raised yet: " + behind + "." : current;
  }

  static String raiseHint(int possible) {
    return "All coordinators support level "
        + possible
        + ". A leader of this version raises it by itself, which ends the option to roll back. To raise it now:"
        + " baton cluster raise-level";
  }

  private static String supportedLevel(KnownLevel coordinator) {
    return coordinator.getLevel() == 0
        ? coordinator.getCoordinatorId() + " does not respond"
        : coordinator.getCoordinatorId() + " supports level " + coordinator.getLevel();
  }
}
