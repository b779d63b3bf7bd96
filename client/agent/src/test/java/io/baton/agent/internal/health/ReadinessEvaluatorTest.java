package io.baton.agent.internal.health;

import static io.baton.agent.Readiness.READY;
import static io.baton.agent.Readiness.SYNCING;
import static io.baton.agent.Readiness.UNHEALTHY;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Readiness;
import io.baton.agent.health.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a member's readiness is the worst of three inputs: the readiness that the service set,
 * the health checks and the resync state.
 */
final class ReadinessEvaluatorTest {
  @ParameterizedTest
  @CsvSource({
    "READY,     WELL,    false, READY,     service",
    "READY,     WELL,    true,  SYNCING,   resync in progress",
    "READY,     UNKNOWN, false, SYNCING,   checks",
    "READY,     UNKNOWN, true,  SYNCING,   resync in progress",
    "READY,     ILL,     false, UNHEALTHY, checks",
    "READY,     ILL,     true,  UNHEALTHY, checks",
    "SYNCING,   WELL,    false, SYNCING,   service",
    "SYNCING,   UNKNOWN, true,  SYNCING,   service",
    "SYNCING,   ILL,     false, UNHEALTHY, checks",
    "UNHEALTHY, WELL,    false, UNHEALTHY, service",
    "UNHEALTHY, ILL,     true,  UNHEALTHY, service",
  })
  void reportsTheWorstInput(
      Readiness serviceReadiness,
      Verdict.State checks,
      boolean resyncing,
      Readiness expected,
      String detail) {
    ReadinessEvaluator evaluator =
        new ReadinessEvaluator(SYNCING, "", Verdict.HEALTHY, false, Verdict.HEALTHY)
            .serviceReadiness(serviceReadiness, "service")
            .checks(new Verdict(checks, "checks"))
            .resyncing(resyncing);

    assertThat(evaluator.evaluate()).isEqualTo(new ReadinessEvaluator.Result(expected, detail));
    assertThat(expected).isIn(READY, SYNCING, UNHEALTHY);
  }
}
