package io.baton.simulation;

import io.baton.simulation.fault.FaultSchedule;

/**
 * The inputs that determine a run. {@link #toString} returns the command line that reproduces the
 * run.
 */
public record ReplayCommand(Scenario scenario, long seed, FaultSchedule schedule) {
  @Override
  public String toString() {
    return "scripts/simulate " + scenario + " --seed " + seed + " --schedule '" + schedule + "'";
  }
}
