package io.baton.simulation;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.simulation.fault.FaultSchedule;

/**
 * The inputs that determine a run. {@link #toString} returns the command line that reproduces the
 * run.
 */
public record ReplayCommand(Scenario scenario, long seed, FaultSchedule schedule) {
  @Override
  public String toString() {
    String option = scenario.option().isEmpty() ? "" : " " + scenario.option();
    String rounds = scenario.rounds() == 0 ? "" : " --rounds " + scenario.rounds();
    String level = scenario.level() == FeatureLevel.LATEST ? "" : " --level " + scenario.level();
    return "scripts/simulate"
        + option
        + (scenario.witnesses() ? " --witnesses" : "")
        + rounds
        + level
        + " --seed "
        + seed
        + " --schedule '"
        + schedule
        + "'";
  }
}
