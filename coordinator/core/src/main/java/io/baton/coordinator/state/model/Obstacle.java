package io.baton.coordinator.state.model;

import org.jspecify.annotations.Nullable;

/**
 * The reason why a member is not expected to do the work, whatever its readiness.
 *
 * @param detail the human-readable reason
 */
public record Obstacle(Kind kind, String detail) {
  /** The kind of an obstacle. Members report the first two themselves. */
  public enum Kind {
    ROLE_NOT_REQUESTED(FailoverRule.ROLE_NOT_REQUESTED),
    CANNOT_START(FailoverRule.CANNOT_START),
    ROLLOUT_FAILED(FailoverRule.ROLLOUT_FAILED);

    private final FailoverRule rule;

    Kind(FailoverRule rule) {
      this.rule = rule;
    }

    /** Returns the rule that explanations report. */
    public FailoverRule rule() {
      return rule;
    }
  }

  /** Returns whether both are absent or of one kind. A new detail alone is not worth an event. */
  public static boolean haveSameKind(@Nullable Obstacle one, @Nullable Obstacle other) {
    return (one == null ? null : one.kind) == (other == null ? null : other.kind);
  }
}
