package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.simulation.fault.FaultSchedule;
import java.util.List;

/**
 * Runs scripted faults. Any change of timing gives a seed another run, so no test may depend on one
 * seed.
 */
final class Scripts {
  private static final int MAX_SEEDS = 30;

  private Scripts() {}

  /**
   * Runs the script with one seed after another, until each of the expected coverage cases, events
   * or faults has occurred. Fails if a run violates an invariant, or if the seeds run out.
   */
  static Coverage runUntil(Scenario scenario, String script, Enum<?>... expected) {
    FaultSchedule schedule = FaultSchedule.parse(script);
    Coverage total = new Coverage();
    List<Enum<?>> missing = List.of(expected);
    for (long seed = 1; seed <= MAX_SEEDS && !missing.isEmpty(); seed++) {
      total.add(Simulation.run(scenario, seed, schedule, SimulationTrace.OFF).coverage());
      missing = missing.stream().filter(each -> total.count(each) == 0).toList();
    }
    assertThat(missing).as("what never occurred in %d seeds", MAX_SEEDS).isEmpty();
    return total;
  }
}
