package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.fault.Schedules;
import io.baton.testing.Area;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.LongRange;

/** Runs schedules that jqwik generates, and shrinks a failing one to as few faults as possible. */
@Tag(Tier.SOAK)
@Tag(Area.SIMULATION)
final class GeneratedSchedulesTest {
  @Property(
      seed = "1",
      tries = 25,
      shrinking = ShrinkingMode.BOUNDED,
      edgeCases = EdgeCasesMode.NONE)
  void invariantsHoldInTheStandardScenario(
      @ForAll @LongRange(min = 0) long seed, @ForAll("standard") FaultSchedule schedule) {
    check(Scenario.STANDARD, seed, schedule);
  }

  @Property(
      seed = "2",
      tries = 5,
      shrinking = ShrinkingMode.BOUNDED,
      edgeCases = EdgeCasesMode.NONE)
  void invariantsHoldInTheStormyScenario(
      @ForAll @LongRange(min = 0) long seed, @ForAll("stormy") FaultSchedule schedule) {
    check(Scenario.STORMY, seed, schedule);
  }

  @Property(
      seed = "3",
      tries = 6,
      shrinking = ShrinkingMode.BOUNDED,
      edgeCases = EdgeCasesMode.NONE)
  void invariantsHoldInEveryGroupMode(
      @ForAll @LongRange(min = 0) long seed, @ForAll("everyMode") FaultSchedule schedule) {
    check(Scenario.EVERY_MODE, seed, schedule);
  }

  @Provide
  Arbitrary<FaultSchedule> standard() {
    return Schedules.of(Scenario.STANDARD, 60, 600_000);
  }

  @Provide
  Arbitrary<FaultSchedule> stormy() {
    return Schedules.of(Scenario.STORMY, 100, 200_000);
  }

  @Provide
  Arbitrary<FaultSchedule> everyMode() {
    return Schedules.of(Scenario.EVERY_MODE, 100, 300_000);
  }

  private static void check(Scenario scenario, long drawn, FaultSchedule schedule) {
    long seed = (drawn ^ Seed.get()) & Long.MAX_VALUE;
    Simulation.RunResult result = Simulation.run(scenario, seed, schedule, SimulationTrace.OFF);

    assertThat(result.coverage().faults()).isEqualTo(schedule.faults().size());
  }
}
