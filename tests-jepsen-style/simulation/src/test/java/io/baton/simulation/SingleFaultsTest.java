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
@Tag(Tier.GATE)
@Tag(Area.SIMULATION)
final class SingleFaultsTest {
  private static final int SEEDS = 8;

  static Stream<Named<SingleFault>> cases() {
    return SingleFaults.ALL.stream().map(each -> Named.of(each.name(), each));
  }

  static Stream<Named<SingleFault>> interruptions() {
    return cases().filter(each -> each.getPayload().boundMillis() > 0);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void theGroupRecoversWithinTheBound(SingleFault fault) {
    assertThat(run(fault).count(CoverageCase.RECOVERY_TIMED)).isEqualTo(SEEDS);
  }

  /** A fault that misses its target would pass with any bound. */
  @ParameterizedTest
  @MethodSource("interruptions")
  void theFaultInterruptsTheWork(SingleFault fault) {
    assertThatThrownBy(() -> run(fault.withBound(0)))
        .isInstanceOf(Violation.class)
        .hasMessageStartingWith("RecoversInTime")
        .hasMessageContaining(fault.promise());
  }

  private static Coverage run(SingleFault fault) {
    Coverage total = new Coverage();
    for (long seed = 1; seed <= SEEDS; seed++) {
      total.add(Simulation.run(Scenario.of(fault), seed, SimulationTrace.OFF).coverage());
    }
    return total;
  }
}
