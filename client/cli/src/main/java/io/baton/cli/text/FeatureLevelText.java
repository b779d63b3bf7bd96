package io.baton.cli.text;

import io.baton.proto.v1.KnownLevel;
import io.baton.proto.v1.RaiseLevelResponse;
import java.util.stream.Collectors;

/** The cluster's feature level, and whether it can be raised. */
public final class FeatureLevelText {
  private FeatureLevelText() {}

  /** Lines without a last line break. */
  public static String text(RaiseLevelResponse levels) {
    String now = "The cluster is at feature level " + levels.getLevel() + ".";
    if (levels.getPossible() > levels.getLevel()) {
      return now + "\n" + canBeRaised(levels.getPossible());
    }
    String behind =
        levels.getCoordinatorsList().stream()
            .filter(known -> known.getLevel() <= levels.getLevel())
            .map(FeatureLevelText::known)
            .collect(Collectors.joining(", "));
    boolean somebodyKnowsMore =
        levels.getCoordinatorsList().stream().anyMatch(c -> c.getLevel() > levels.getLevel());
    return somebodyKnowsMore ? now + " It can't be raised yet: " + behind + "." : now;
  }

  static String canBeRaised(int possible) {
    return "All coordinators know level "
        + possible
        + ". Once you need no way back to the old version: baton cluster raise-level";
  }

  private static String known(KnownLevel coordinator) {
    return coordinator.getLevel() == 0
        ? coordinator.getCoordinatorId() + " does not answer"
        : coordinator.getCoordinatorId() + " knows level " + coordinator.getLevel();
  }
}
