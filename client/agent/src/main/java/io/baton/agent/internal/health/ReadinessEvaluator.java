package io.baton.agent.internal.health;

import io.baton.agent.Readiness;
import io.baton.agent.health.Verdict;

/**
 * Combines the inputs to a member's readiness: the readiness that the service reported, the health
 * checks, the resync, and the state of replicated data. The worst of them applies. Immutable.
 *
 * @param serviceReadiness the readiness that the service reported
 * @param serviceReason the reason that the service gave
 * @param checks the combined verdict of the health checks
 * @param resyncing whether a resync has yet to succeed
 * @param replica the verdict on a replicated service; healthy if there is none
 */
public record ReadinessEvaluator(
    Readiness serviceReadiness,
    String serviceReason,
    Verdict checks,
    boolean resyncing,
    Verdict replica) {

  /** The readiness and reason to report to the cluster. */
  public record Result(Readiness readiness, String detail) {}

  public ReadinessEvaluator serviceReadiness(Readiness next, String reason) {
    return new ReadinessEvaluator(next, reason, checks, resyncing, replica);
  }

  public ReadinessEvaluator checks(Verdict next) {
    return new ReadinessEvaluator(serviceReadiness, serviceReason, next, resyncing, replica);
  }

  public ReadinessEvaluator resyncing(boolean next) {
    return new ReadinessEvaluator(serviceReadiness, serviceReason, checks, next, replica);
  }

  public ReadinessEvaluator replica(Verdict next) {
    return new ReadinessEvaluator(serviceReadiness, serviceReason, checks, resyncing, next);
  }

  public Result evaluate() {
    Verdict worst = replica.reason().isEmpty() ? checks.and(replica) : replica.and(checks);
    if (serviceReadiness == Readiness.UNHEALTHY) {
      return new Result(
          serviceReadiness,
          serviceReason.isEmpty() ? "the service reported itself unhealthy" : serviceReason);
    }
    if (worst.isUnhealthy()) {
      return new Result(Readiness.UNHEALTHY, worst.reason());
    }
    if (serviceReadiness == Readiness.SYNCING && !(resyncing && serviceReason.isEmpty())) {
      return new Result(
          serviceReadiness,
          serviceReason.isEmpty() ? "waiting for the service to call ready()" : serviceReason);
    }
    if (resyncing) {
      return new Result(Readiness.SYNCING, "resync in progress");
    }
    if (worst.state() == Verdict.State.UNKNOWN) {
      return new Result(Readiness.SYNCING, worst.reason());
    }
    // Another detail may be a mere note, which must not make the member look OK.
    return checks.reason().startsWith(SpecChecks.NOT_RUN)
        ? new Result(Readiness.READY, checks.reason())
        : new Result(Readiness.READY, serviceReason.isEmpty() ? worst.reason() : serviceReason);
  }
}
