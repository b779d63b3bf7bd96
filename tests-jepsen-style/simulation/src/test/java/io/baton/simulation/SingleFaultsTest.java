package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.simulation.invariant.Violation;
import io.baton.simulation.single.SingleFault;
import io.baton.simulation.single.SingleFaults;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each case of {@link SingleFaults} with several seeds. */
@Tag(Area.SIMULATION)
final class SingleFaultsTest {
  private static final int GATE_SEEDS = 2;
  private static final int SOAK_SEEDS = 8;

  static Stream<Named<SingleFault>> cases() {
    return SingleFaults.ALL.stream().map(each -> Named.of(each.name(), each));
  }

  static Stream<Named<SingleFault>> interruptions() {
    return cases().filter(each -> each.getPayload().boundMillis() > 0);
  }

  @ParameterizedTest
  @MethodSource("cases")
  @Tag(Tier.GATE)
  void theGroupRecoversWithinTheBound(SingleFault fault) {
    assertThat(run(fault, GATE_SEEDS).count(CoverageCase.RECOVERY_TIMED)).isEqualTo(GATE_SEEDS);
  }

  @ParameterizedTest
  @MethodSource("cases")
  @Tag(Tier.SOAK)
  void theBoundHoldsWithMoreSeeds(SingleFault fault) {
    assertThat(run(fault, SOAK_SEEDS).count(CoverageCase.RECOVERY_TIMED)).isEqualTo(SOAK_SEEDS);
  }

  /** A fault that misses its target would pass with any bound. */
  @ParameterizedTest
  @MethodSource("interruptions")
  @Tag(Tier.GATE)
  void theFaultInterruptsTheWork(SingleFault fault) {
    assertThatThrownBy(() -> run(fault.withBound(0), SOAK_SEEDS))
        .isInstanceOf(Violation.class)
        .hasMessageStartingWith("RecoversInTime")
        .hasMessageContaining(fault.promise());
  }

  private static Coverage run(SingleFault fault, int seeds) {
    Coverage total = new Coverage();
    for (long seed = 1; seed <= seeds; seed++) {
      total.add(Simulation.run(Scenario.of(fault), seed, SimulationTrace.OFF).coverage());
    }
    return total;
  }
}
