package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.platform.SimScheduler;
import org.junit.jupiter.api.Test;

/**
 * Verifies that any exception in a run is reported together with its seed.
 */
final class SimulationFailureTest {
  private static final FaultSchedule SCHEDULE = FaultSchedule.parse("12s crash n1 for 3s");

  @Test
  void aCrashSaysHowToPlayItAgain() {
    SimulationTrace crashing =
        (at, who, what) -> {
          if (who.equals("fault")) {
            throw new IllegalStateException("boom");
          }
        };

    assertThatThrownBy(() -> Simulation.play(Scenario.STORMY, 7, SCHEDULE, crashing))
        .isInstanceOf(SimulationFailure.class)
        .hasMessage(
            "crash at 12000 ms of seed 7: java.lang.IllegalStateException: boom\n  to reproduce: scripts/simulate --stormy --seed 7 --schedule '12s crash n1 for 3s'")
        .hasCauseInstanceOf(IllegalStateException.class);
  }

  @Test
  void anErrorIsACrashToo() {
    SimulationTrace crashing =
        (at, who, what) -> {
          throw new AssertionError("boom");
        };

    assertThatThrownBy(() -> Simulation.play(Scenario.STANDARD, 7, SCHEDULE, crashing))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContaining("--seed 7 --schedule")
        .hasCauseInstanceOf(AssertionError.class);
  }

  @Test
  void aCrashOnAPlayersThreadIsPassedOn() {
    SimulationFailure crash =
        new SimulationFailure(
            new AssertionError("boom"), 0, new ReplayCommand(Scenario.STORMY, 7, SCHEDULE));
    SeedRunner player =
        new SeedRunner(
            seed -> {
              throw crash;
            },
            7,
            SimScheduler.SECOND,
            1);

    assertThatThrownBy(() -> player.play(2)).isSameAs(crash);
  }

  @Test
  void whereNothingIsPlayedNothingIsShown() {
    SeedRunner player = new SeedRunner(Scenario.STANDARD, 7, -1, 1);

    assertThatThrownBy(() -> player.play(1)).hasMessage("no schedule was run");
  }
}
