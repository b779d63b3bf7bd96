package io.baton.agent.internal.protocol.takeover;

/** What a member itself knows against its taking over, with the human-readable reason. */
public record ReportedObstacle(Obstacle kind, String detail) {
  public static final ReportedObstacle NONE = new ReportedObstacle(Obstacle.NONE, "");

  public ReportedObstacle {
    if (kind == Obstacle.ROLLOUT_FAILED) {
      throw new IllegalArgumentException("a member cannot report the obstacle " + kind);
    }
  }

  public boolean isPresent() {
    return kind != Obstacle.NONE;
  }
}
