package io.baton.cli.text;

import io.baton.health.problem.Problem;
import io.baton.health.problem.Problems;
import io.baton.health.problem.Severity;
import java.util.List;

/**
 * The health of a group or of the whole cluster. The names are part of the CLI's stable interface.
 */
public enum HealthStatus {
  /** There are no problems. */
  OK,
  /** A member is active, but something needs attention. */
  WARNING,
  /** No member works, a primary's writes are blocked, or the cluster cannot make decisions. */
  DOWN,
  /** The group is being deleted. */
  DELETING,
  /** The coordinator that responded has no leader. */
  UNKNOWN;

  /** Returns the health that follows from the most severe of the problems. */
  public static HealthStatus of(List<Problem> problems) {
    return switch (Problems.worst(problems).orElse(Severity.NOTE)) {
      case NOTE -> OK;
      case WARNING -> WARNING;
      case DOWN -> DOWN;
    };
  }
}
