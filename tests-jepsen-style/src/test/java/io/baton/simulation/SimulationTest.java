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
 * Plays the same seeds and schedules in each build; a violation names the command that plays it
 * again, with as few faults as it takes.
 */
@Tag("long")
@org.junit.jupiter.api.Tag("long") // Each test engine reads its own annotation.
final class SimulationTest {
  /** For seeds that were found before feature level 3: they then draw the same releases. */
  private static final Scenario STANDARD_AT_LEVEL_2 = Scenario.STANDARD.withLevel(2);

  private static final Scenario EVERY_MODE_AT_LEVEL_2 = Scenario.EVERY_MODE.withLevel(2);

  @Property(
      seed = "1",
      tries = 25,
      shrinking = ShrinkingMode.BOUNDED,
      edgeCases = EdgeCasesMode.NONE)
  void everyPromiseHoldsUnderFaults(
      @ForAll @LongRange(min = 0) long seed, @ForAll("standard") FaultSchedule schedule) {
    Simulation.Played played =
        Simulation.play(Scenario.STANDARD, seed, schedule, SimulationTrace.OFF);

    assertThat(played.coverage().faults()).isEqualTo(schedule.faults().size());
  }

  @Property(
      seed = "2",
      tries = 5,
      shrinking = ShrinkingMode.BOUNDED,
      edgeCases = EdgeCasesMode.NONE)
  void everyPromiseHoldsInAStorm(
      @ForAll @LongRange(min = 0) long seed, @ForAll("stormy") FaultSchedule schedule) {
    Simulation.Played played =
        Simulation.play(Scenario.STORMY, seed, schedule, SimulationTrace.OFF);

    assertThat(played.coverage().faults()).isEqualTo(schedule.faults().size());
  }

  @Property(
      seed = "3",
      tries = 6,
      shrinking = ShrinkingMode.BOUNDED,
      edgeCases = EdgeCasesMode.NONE)
  void everyPromiseHoldsInEveryMode(
      @ForAll @LongRange(min = 0) long seed, @ForAll("everyMode") FaultSchedule schedule) {
    Simulation.Played played =
        Simulation.play(Scenario.EVERY_MODE, seed, schedule, SimulationTrace.OFF);

    assertThat(played.coverage().faults()).isEqualTo(schedule.faults().size());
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
  void noAgentLosesAnythingToTheTroublesOfCoordinators() {
    for (long seed = 1; seed <= 10; seed++) {
      assertThat(
              Simulation.play(Scenario.AGENTS_WELL, seed, SimulationTrace.OFF).coverage().faults())
          .isPositive();
    }
  }

  @Test
  void aLeaderThatHearsNoAgentExpiresNobody() {
    Coverage coverage = new Coverage();
    for (long seed = 1; seed <= 5; seed++) {
      coverage.add(Simulation.play(Scenario.AGENTS_UNHEARD, seed, SimulationTrace.OFF).coverage());
    }

    assertThat(coverage.count(CoverageCase.SUSPECTED_ITSELF)).isPositive();
  }

  /**
   * Its last answers are older than its last commit; seed 1795306147549705 found the bound counted
   * from the answers.
   */
  @Test
  void aLeaderWhoseOwnDiskWasLateHasItsTimeFromThere() {
    FaultSchedule schedule =
        FaultSchedule.parse("20s stall leader for 0.35s; 20.1s cut *>leader for 3s");
    Coverage coverage = new Coverage();
    for (long seed : new long[] {80, 97, 123, 125, 132}) {
      coverage.add(
          Simulation.play(STANDARD_AT_LEVEL_2, seed, schedule, SimulationTrace.OFF).coverage());
    }

    assertThat(coverage.count(CoverageCase.DEAF_LEADER)).isPositive();
  }

  /** Its clock would go back under the process that has started meanwhile: a seed found that. */
  @Test
  void aMachineThatIsOffDoesNotSleep() {
    FaultSchedule schedule =
        FaultSchedule.parse(
            "20s power-off n1 for 3s; 20s power-off n2 for 3s; 20s power-off n3 for 3s; "
                + "21s suspend n1 for 8s; 21s suspend n2 for 8s; 21s suspend n3 for 8s; "
                + "27s crash holder for 20s");
    for (long seed = 1; seed <= 10; seed++) {
      Simulation.Played played =
          Simulation.play(Scenario.STANDARD, seed, schedule, SimulationTrace.OFF);

      assertThat(played.coverage().faults()).isEqualTo(7);
    }
  }

  /** A lease below the safe TTL may be lost to slow disks: a seed found that in the calm, too. */
  @Test
  void inTheCalmNoSyncIsSlow() {
    SimDisk disk = new SimDisk(new SimScheduler(), new SplittableRandom(1));
    disk.mend();

    for (int i = 0; i < 10_000; i++) {
      assertThat(disk.doneAt()).isLessThan(2 * SimScheduler.MILLI);
    }
  }

  /** A process that has ended can't say that it lapsed: this seed found that it was asked to. */
  @Test
  void theLeaseOfAProcessThatEndedWaitsForALoweredTtl() {
    FaultSchedule schedule =
        FaultSchedule.parse(
            "14.554s pause n3 for 1.953s; 20.056s stall leader for 0.624s; 20.878s ttl to 2s; "
                + "36.612s ttl to 3s; 47.874s close holder for 5.328s; 57.112s depose times 11; "
                + "62.968s suspend holder for 3.714s; 63.584s unplug m3>* for 5.76s; "
                + "64.819s ttl to 4s");

    Simulation.Played played =
        Simulation.play(STANDARD_AT_LEVEL_2, 1_795_320_750_274_597L, schedule, SimulationTrace.OFF);

    assertThat(played.coverage().faults()).isEqualTo(9);
  }

  /** Seed 1795308290670082 found that a bound was asked of it. */
  @Test
  void aLeaderWithoutSessionsMayBeDeafForLonger() {
    FaultSchedule schedule =
        FaultSchedule.parse(
            "20s close m1 for 9s; 20.1s close m2 for 9s; 20.2s close m3 for 9s; "
                + "23s cut *>leader for 3s");
    for (long seed = 1; seed <= 10; seed++) {
      Simulation.Played played =
          Simulation.play(Scenario.STANDARD, seed, schedule, SimulationTrace.OFF);

      assertThat(played.coverage().faults()).isEqualTo(4);
    }
  }

  @Test
  void onlyTheFenceHoldsWhereClocksDriftBeyondTheBound() {
    Coverage coverage = new Coverage();
    for (long seed = 1; seed <= 10; seed++) {
      coverage.add(Simulation.play(Scenario.BEYOND_DRIFT, seed, SimulationTrace.OFF).coverage());
    }

    assertThat(coverage.count(CoverageCase.OVERLAP)).isPositive();
    assertThat(coverage.count(CoverageCase.STALE_WRITE_REFUSED)).isPositive();
  }

  @Test
  void theSameSeedPlaysTheSameRun() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();

    Simulation.Played played = Simulation.play(Scenario.STANDARD, 42, recorder(first));
    Simulation.Played again = Simulation.play(Scenario.STANDARD, 42, recorder(second));

    assertThat(again).isEqualTo(played);
    assertThat(second).isEqualTo(first).isNotEmpty();
  }

  @Test
  void theScheduleThatIsPrintedPlaysTheSameRun() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();
    FaultSchedule drawn = FaultSchedule.draw(Scenario.STANDARD, 42, Simulation.RUN_MILLIS);

    Simulation.play(Scenario.STANDARD, 42, recorder(first));
    Simulation.play(Scenario.STANDARD, 42, FaultSchedule.parse(drawn.toString()), recorder(second));

    assertThat(second).isEqualTo(first).isNotEmpty();
  }

  @Test
  void anotherSeedPlaysAnotherRun() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();

    Simulation.play(Scenario.STANDARD, 42, recorder(first));
    Simulation.play(Scenario.STANDARD, 43, recorder(second));

    assertThat(second).isNotEqualTo(first);
  }

  private static SimulationTrace recorder(List<String> lines) {
    return (at, who, what) -> lines.add(at + " " + who + " " + what);
  }

  /** A TTL is raised between a leader's verdict and the round that carries it. */
  @Test
  void anExpiryIsNotJudgedByALaterSpec() {
    assertThat(
            Simulation.play(EVERY_MODE_AT_LEVEL_2, 1_798_226_347L, SimulationTrace.OFF)
                .coverage()
                .faults())
        .isPositive();
  }

  /**
   * What a member loses may be part of a failure of long ago, or of a new one: seeds found that.
   */
  @Test
  void aMemberMayFailAgain() {
    for (long seed : new long[] {167, 70105}) {
      assertThat(
              Simulation.play(EVERY_MODE_AT_LEVEL_2, seed, SimulationTrace.OFF).coverage().faults())
          .isPositive();
    }
  }
}
