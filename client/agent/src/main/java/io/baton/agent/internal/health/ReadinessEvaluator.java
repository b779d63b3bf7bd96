package io.baton.agent.internal.health;

import io.baton.agent.Readiness;
import io.baton.agent.health.Verdict;

/**
 * Whether a member can take a lease, all in all: by the service's own word, by its checks, and by
 * whether it is catching up. The worst counts. Pure.
 *
 * @param said the service's word
 * @param why its reason
 * @param checks what the checks say together
 * @param resyncing whether it is still to catch up
 */
public record ReadinessEvaluator(Readiness said, String why, Verdict checks, boolean resyncing) {

  /** What is told to the cluster. */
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
      return new Told(said, why.isEmpty() ? "the service says that it is unhealthy" : why);
    }
    if (checks.state() == Verdict.State.ILL) {
      return new Told(Readiness.UNHEALTHY, checks.why());
    }
    if (said == Readiness.SYNCING && !(resyncing && why.isEmpty())) {
      return new Told(said, why.isEmpty() ? "waits for the service to call ready()" : why);
    }
    if (resyncing) {
      return new Told(Readiness.SYNCING, "is catching up");
    }
    return checks.state() == Verdict.State.UNKNOWN
        ? new Told(Readiness.SYNCING, checks.why())
        : new Told(Readiness.READY, why.isEmpty() ? checks.why() : why);
  }
}
