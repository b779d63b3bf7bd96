package io.baton.simulation.fault;

import io.baton.simulation.Scenario;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Generates fault schedules for jqwik. They shrink towards fewer, earlier and shorter faults. */
public final class Schedules {
  private Schedules() {}

  public static Arbitrary<FaultSchedule> of(Scenario scenario, int faults, int millis) {
    Arbitrary<FaultSchedule.TimedFault> timed =
        Combinators.combine(
                Arbitraries.integers().between(0, millis).withDistribution(uniform()),
                Arbitraries.of(scenario.mix().kinds()),
                Arbitraries.integers().between(0, 1 << 16).withDistribution(uniform()),
                Arbitraries.integers().between(20, 1_020).withDistribution(uniform()))
            .as((at, kind, choice, permille) ->
                new FaultSchedule.TimedFault(at, Fault.of(kind, scenario, choice, permille)));
    return timed.list().ofMinSize(0).ofMaxSize(faults).map(FaultSchedule::new);
  }

  private static net.jqwik.api.RandomDistribution uniform() {
    return net.jqwik.api.RandomDistribution.uniform();
  }
}
