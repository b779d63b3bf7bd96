package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.fault.Schedules;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.Tag;

/**
 * Verifies that jqwik shrinks a failing schedule to a short one that still fails. The test uses a
 * deliberately false property: that no coordinator ever installs a snapshot from the leader.
 */
@Tag(Tier.SOAK)
@Tag(Area.SIMULATION)
final class ShrinkingTest {
  private static final long SEED = 5;
  private static final int MAX_STEPS = 300;
  private static final int MAX_SHRUNK_FAULTS = 3;

  @Example
  void longScheduleShrinksToTheRelevantFaults() {
    Shrinkable<FaultSchedule> found =
        Schedules.of(Scenario.STANDARD, 24, 100_000).generator(1_000).stream(new Random(1))
            .filter(s -> s.value().faults().size() >= 12 && installsSnapshot(s.value()))
            .findFirst()
            .orElseThrow();

    FaultSchedule shrunk = shrink(found).value();

    assertThat(installsSnapshot(shrunk)).isTrue();
    assertThat(shrunk.faults()).hasSizeLessThanOrEqualTo(MAX_SHRUNK_FAULTS);
  }

  /**
   * Shrinks as jqwik does, by repeatedly taking the first simpler schedule that still fails. Stops
   * once few faults remain, because simplifying their times could take minutes.
   */
  private static Shrinkable<FaultSchedule> shrink(Shrinkable<FaultSchedule> from) {
    Shrinkable<FaultSchedule> best = from;
    for (int step = 0;
        step < MAX_STEPS && best.value().faults().size() > MAX_SHRUNK_FAULTS;
        step++) {
      Optional<Shrinkable<FaultSchedule>> simpler =
          best.shrink().filter(s -> installsSnapshot(s.value())).findFirst();
      if (simpler.isEmpty()) {
        return best;
      }
      best = simpler.get();
    }
    return best;
  }

  private static boolean installsSnapshot(FaultSchedule schedule) {
    Coverage coverage =
        Simulation.run(Scenario.STANDARD, SEED, schedule, SimulationTrace.OFF).coverage();
    return coverage.count(CoverageCase.SNAPSHOT_INSTALLED) > 0;
  }
}
