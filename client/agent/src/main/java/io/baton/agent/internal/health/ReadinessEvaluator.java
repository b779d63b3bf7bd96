package io.baton.agent.internal.health;

import io.baton.agent.Readiness;
import io.baton.agent.health.Verdict;

/**
 * Combines the inputs to a member's readiness: the readiness that the service reported, the health checks, and the resync. The worst of them applies. Immutable.
 * @param said the readiness that the service reported
 * @param why the reason that the service gave
 * @param checks the combined verdict of the health checks
 * @param resyncing whether a resync has yet to succeed
 */
public record ReadinessEvaluator(Readiness said, String why, Verdict checks, boolean resyncing) {

  /**
   * The readiness and reason to report to the cluster.
   */
  public record Told(Readiness readiness, String why) {}

  public ReadinessEvaluator said(Readiness next, String reason) {
    return new ReadinessEvaluator(next, reason, checks, resyncing);
  }

  ReadinessEvaluator checks(Verdict next) {
    return new ReadinessEvaluator(said, why, next, resyncing);
  }

  public ReadinessEvaluator resyncing(boolean next) {
    return new ReadinessEvaluator(said, why, checks, next);
  }

  public Told told() {
    if (said == Readiness.UNHEALTHY) {
      return new Told(said, why.isEmpty() ? "the service reported itself unhealthy" : why);
    }
    if (checks.state() == Verdict.State.ILL) {
      return new Told(Readiness.UNHEALTHY, checks.why());
    }
    if (said == Readiness.SYNCING && !(resyncing && why.isEmpty())) {
      return new Told(said, why.isEmpty() ? "waiting for the service to call ready()" : why);
    }
    if (resyncing) {
      return new Told(Readiness.SYNCING, "resync in progress");
    }
    return checks.state() == Verdict.State.UNKNOWN
        ? new Told(Readiness.SYNCING, checks.why())
        : new Told(Readiness.READY, why.isEmpty() ? checks.why() : why);
  }
}
