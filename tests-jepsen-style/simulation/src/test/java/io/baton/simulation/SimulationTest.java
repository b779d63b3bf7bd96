package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.fault.Schedules;
import io.baton.simulation.platform.SimDisk;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

/**
 * Runs the same seeds and schedules in every build. A violation reports the command that reproduces
 * it, with the schedule shrunk to as few faults as possible.
 */
@Tag("long")
@org.junit.jupiter.api.Tag("long") // Each test engine reads its own annotation.
final class SimulationTest {
  /**
   * Used for seeds that were found before feature level 3 existed, so that they still select the
   * same releases.
   */
  private static final Scenario STANDARD_AT_LEVEL_2 = Scenario.STANDARD.withLevel(2);

  private static final Scenario EVERY_MODE_AT_LEVEL_2 = Scenario.EVERY_MODE.withLevel(2);

  @Property(
      seed = "1",
      tries = 25,
      shrinking = ShrinkingMode.BOUNDED,
      edgeCases = EdgeCasesMode.NONE)
  void invariantsHoldInTheStandardScenario(
      @ForAll @LongRange(min = 0) long seed, @ForAll("standard") FaultSchedule schedule) {
    Simulation.RunResult result =
        Simulation.run(Scenario.STANDARD, seed, schedule, SimulationTrace.OFF);

    assertThat(result.coverage().faults()).isEqualTo(schedule.faults().size());
  }

  @Property(
      seed = "2",
      tries = 5,
      shrinking = ShrinkingMode.BOUNDED,
      edgeCases = EdgeCasesMode.NONE)
  void invariantsHoldInTheStormyScenario(
      @ForAll @LongRange(min = 0) long seed, @ForAll("stormy") FaultSchedule schedule) {
    Simulation.RunResult result =
        Simulation.run(Scenario.STORMY, seed, schedule, SimulationTrace.OFF);

    assertThat(result.coverage().faults()).isEqualTo(schedule.faults().size());
  }

  @Property(
      seed = "3",
      tries = 6,
      shrinking = ShrinkingMode.BOUNDED,
      edgeCases = EdgeCasesMode.NONE)
  void invariantsHoldInEveryGroupMode(
      @ForAll @LongRange(min = 0) long seed, @ForAll("everyMode") FaultSchedule schedule) {
    Simulation.RunResult result =
        Simulation.run(Scenario.EVERY_MODE, seed, schedule, SimulationTrace.OFF);

    assertThat(result.coverage().faults()).isEqualTo(schedule.faults().size());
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

  @Test
  void healthyAgentsKeepTheirLeasesDuringCoordinatorFaults() {
    for (long seed = 1; seed <= 10; seed++) {
      assertThat(
              Simulation.run(Scenario.AGENTS_WELL, seed, SimulationTrace.OFF).coverage().faults())
          .isPositive();
    }
  }

  @Test
  void leaderCutOffFromAllAgentsExpiresNoSession() {
    Coverage coverage = new Coverage();
    for (long seed = 1; seed <= 5; seed++) {
      coverage.add(Simulation.run(Scenario.AGENTS_UNHEARD, seed, SimulationTrace.OFF).coverage());
    }

    assertThat(coverage.count(CoverageCase.SUSPECTED_ITSELF)).isPositive();
  }

  /**
   * The leader's last responses are older than its last commit. Seed 1795306147549705 showed that
   * the invariant wrongly measured its bound from the responses.
   */
  @Test
  void stepDownBoundStartsAtTheLastCommitIfTheLeadersDiskWasSlow() {
    FaultSchedule schedule =
        FaultSchedule.parse("20s stall leader for 0.35s; 20.1s cut *>leader for 3s");
    Coverage coverage = new Coverage();
    for (long seed : new long[] {80, 97, 123, 125, 132}) {
      coverage.add(
          Simulation.run(STANDARD_AT_LEVEL_2, seed, schedule, SimulationTrace.OFF).coverage());
    }

    assertThat(coverage.count(CoverageCase.DEAF_LEADER)).isPositive();
  }

  /**
   * Otherwise the machine's clock would jump backwards for a process that was started in the
   * meantime.
   */
  @Test
  void poweredOffMachineCannotBeSuspended() {
    FaultSchedule schedule =
        FaultSchedule.parse(
            "20s power-off n1 for 3s; 20s power-off n2 for 3s; 20s power-off n3 for 3s; "
                + "21s suspend n1 for 8s; 21s suspend n2 for 8s; 21s suspend n3 for 8s; "
                + "27s crash holder for 20s");
    for (long seed = 1; seed <= 10; seed++) {
      Simulation.RunResult result =
          Simulation.run(Scenario.STANDARD, seed, schedule, SimulationTrace.OFF);

      assertThat(result.coverage().faults()).isEqualTo(7);
    }
  }

  /**
   * Slow disks can cost a lease whose TTL is below the safe TTL, so they must not occur during the
   * fault-free period.
   */
  @Test
  void repairedDiskHasNoSlowSyncs() {
    SimDisk disk = new SimDisk(new SimScheduler(), new SplittableRandom(1));
    disk.repair();

    for (int i = 0; i < 10_000; i++) {
      assertThat(disk.nextSyncDoneAt()).isLessThan(2 * SimScheduler.MILLI);
    }
  }

  /**
   * A process that has exited cannot report a lapse. This seed showed that an invariant wrongly
   * expected such a report.
   */
  @Test
  void leaseOfAnExitedProcessWaitsForALoweredTtlToSettle() {
    FaultSchedule schedule =
        FaultSchedule.parse(
            "14.554s pause n3 for 1.953s; 20.056s stall leader for 0.624s; 20.878s ttl to 2s; "
                + "36.612s ttl to 3s; 47.874s close holder for 5.328s; 57.112s depose times 11; "
                + "62.968s suspend holder for 3.714s; 63.584s unplug m3>* for 5.76s; "
                + "64.819s ttl to 4s");

    Simulation.RunResult result =
        Simulation.run(STANDARD_AT_LEVEL_2, 1_795_320_750_274_597L, schedule, SimulationTrace.OFF);

    assertThat(result.coverage().faults()).isEqualTo(9);
  }

  /** In this seed, an acknowledgement arrives after the agent has closed its stream. */
  @Test
  void acknowledgementOnAClosedStreamDoesNotConfirmALease() {
    Simulation.RunResult result =
        Simulation.run(Scenario.EVERY_MODE, 1_798_342_304L, SimulationTrace.OFF);

    assertThat(result.coverage().faults()).isPositive();
  }

  /**
   * Seed 1795308290670082 showed that the step-down bound was wrongly applied to a leader without
   * sessions.
   */
  @Test
  void isolatedLeaderWithoutSessionsMayStepDownLater() {
    FaultSchedule schedule =
        FaultSchedule.parse(
            "20s close m1 for 9s; 20.1s close m2 for 9s; 20.2s close m3 for 9s; "
                + "23s cut *>leader for 3s");
    for (long seed = 1; seed <= 10; seed++) {
      Simulation.RunResult result =
          Simulation.run(Scenario.STANDARD, seed, schedule, SimulationTrace.OFF);

      assertThat(result.coverage().faults()).isEqualTo(4);
    }
  }

  @Test
  void onlyFencingHoldsIfClocksDriftBeyondTheBound() {
    Coverage coverage = new Coverage();
    for (long seed = 1; seed <= 10; seed++) {
      coverage.add(Simulation.run(Scenario.BEYOND_DRIFT, seed, SimulationTrace.OFF).coverage());
    }

    assertThat(coverage.count(CoverageCase.OVERLAP)).isPositive();
    assertThat(coverage.count(CoverageCase.STALE_WRITE_REFUSED)).isPositive();
  }

  @Test
  void sameSeedProducesTheSameRun() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();

    Simulation.RunResult result = Simulation.run(Scenario.STANDARD, 42, recorder(first));
    Simulation.RunResult again = Simulation.run(Scenario.STANDARD, 42, recorder(second));

    assertThat(again).isEqualTo(result);
    assertThat(second).isEqualTo(first).isNotEmpty();
  }

  @Test
  void printedScheduleReproducesTheRun() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();
    FaultSchedule generated = FaultSchedule.generate(Scenario.STANDARD, 42, Simulation.RUN_MILLIS);

    Simulation.run(Scenario.STANDARD, 42, recorder(first));
    Simulation.run(
        Scenario.STANDARD, 42, FaultSchedule.parse(generated.toString()), recorder(second));

    assertThat(second).isEqualTo(first).isNotEmpty();
  }

  @Test
  void differentSeedProducesADifferentRun() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();

    Simulation.run(Scenario.STANDARD, 42, recorder(first));
    Simulation.run(Scenario.STANDARD, 43, recorder(second));

    assertThat(second).isNotEqualTo(first);
  }

  private static SimulationTrace recorder(List<String> lines) {
    return (at, source, message) -> lines.add(at + " " + source + " " + message);
  }

  /**
   * With this seed, a TTL is raised between a leader's expiry decision and the round that carries
   * it.
   */
  @Test
  void expiryIsNotCheckedAgainstALaterSpec() {
    assertThat(
            Simulation.run(EVERY_MODE_AT_LEVEL_2, 1_798_226_347L, SimulationTrace.OFF)
                .coverage()
                .faults())
        .isPositive();
  }

  /**
   * With these seeds, a member loses a slot that may belong either to a much earlier failure or to
   * a new one.
   */
  @Test
  void repeatedFailuresOfAMemberCauseNoFalseViolation() {
    for (long seed : new long[] {167, 70105}) {
      assertThat(
              Simulation.run(EVERY_MODE_AT_LEVEL_2, seed, SimulationTrace.OFF).coverage().faults())
          .isPositive();
    }
  }
}
