package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs new seeds on all processors for 25 minutes. A failure includes the command to repeat it. */
@Tag(Tier.SOAK)
@Tag(Area.SIMULATION)
final class SimulationSoakTest {
  @Test
  void invariantsHoldWithDrawnFeatures() throws InterruptedException {
    assertThat(soak(FeatureMix.ANY::draw, Duration.ofMinutes(16)).faults()).isPositive();
  }

  @ParameterizedTest
  @MethodSource("io.baton.simulation.SimulationTest#named")
  void invariantsHoldInEachNamedScenario(Scenario scenario) throws InterruptedException {
    assertThat(soak(seed -> scenario, Duration.ofSeconds(40)).faults()).isPositive();
  }

  private static Coverage soak(LongFunction<Scenario> scenarios, Duration duration)
      throws InterruptedException {
    long start = System.nanoTime();
    SeedRunner runner =
        new SeedRunner(
            seed -> Simulation.run(scenarios.apply(seed), seed, SimulationTrace.OFF),
            Seed.get(),
            duration.toNanos(),
            Double.MAX_VALUE);
    SeedRunner.Totals totals = runner.run(Runtime.getRuntime().availableProcessors());
    System.out.print(totals.coverage() + runner.report(totals, System.nanoTime() - start));
    return totals.coverage();
  }
}
