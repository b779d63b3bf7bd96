package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import java.time.Duration;

/**
 * Prints the cost of one {@code assertActive} call. This benchmark is run manually and asserts
 * nothing.
 */
final class AssertActiveBenchmark {
  private static final int CALLS = 500_000;

  private AssertActiveBenchmark() {}

  public static void main(String[] args) throws Exception {
    try (FakeCoordinator coordinator = new FakeCoordinator(5_000);
        Agent agent =
            Agent.builder()
                .endpoints(coordinator.address())
                .group("g")
                .member("m")
                .readiness(Readiness.READY)
                .start()) {
      while (coordinator.received().stream().noneMatch(m -> m.hasJoin())) {
        Thread.onSpinWait();
      }
      coordinator.grant("g");
      Lease lease = agent.group().awaitActive(Duration.ofSeconds(5)).orElseThrow();
      for (int round = 1; round <= 5; round++) {
        long start = System.nanoTime();
        for (int i = 0; i < CALLS; i++) {
          lease.assertValid();
        }
        System.out.printf(
            "round %d: %d ns per assertValid%n", round, (System.nanoTime() - start) / CALLS);
      }
    }
  }
}
