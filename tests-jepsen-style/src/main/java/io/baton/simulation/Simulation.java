package io.baton.simulation;

import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.invariant.InvariantFailure;
import io.baton.simulation.invariant.Violation;

/**
 * Plays whole clusters. Single-threaded and deterministic: the same scenario, seed and schedule
 * play the same run.
 */
public final class Simulation {
  /** How long a drawn schedule is. */
  public static final long RUN_MILLIS = 600_000;

  private Simulation() {}

  /**
   * What a run came to.
   *
   * @param millis simulated time with faults; the calm after it does not count
   * @param steps things that happened
   */
  public record Played(Coverage coverage, long millis, long steps) {}

  /** Plays the schedule that the seed draws. */
  public static Played play(Scenario scenario, long seed, SimulationTrace trace) {
    return play(scenario, seed, FaultSchedule.draw(scenario, seed, RUN_MILLIS), trace);
  }

  /**
   * Plays a schedule, then 90 s without faults.
   *
   * @throws Violation if a promise was broken
   * @throws SimulationFailure if anything else was thrown
   */
  public static Played play(
      Scenario scenario, long seed, FaultSchedule schedule, SimulationTrace trace) {
    ReplayCommand replay = new ReplayCommand(scenario, seed, schedule);
    SimulatedCluster world = null;
    try {
      world = new SimulatedCluster(scenario, seed, trace);
      world.play(schedule);
    } catch (InvariantFailure broken) {
      throw new Violation(broken, replay);
    } catch (RuntimeException | Error e) {
      throw new SimulationFailure(e, world == null ? 0 : world.scheduler().now(), replay);
    }
    return new Played(world.coverage(), schedule.endMillis(), world.scheduler().planned());
  }
}
