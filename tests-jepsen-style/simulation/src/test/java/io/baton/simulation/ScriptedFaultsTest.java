package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.platform.SimDisk;
import io.baton.simulation.platform.SimScheduler;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs short sequences of faults that random schedules rarely produce. */
final class ScriptedFaultsTest {
  @Test
  void aHolderWorksAloneWhileTheOnlyCoordinatorWaitsOnAnEmptyDisk() {
    Scripts.runUntil(
        Scenario.LONE,
        "70s lose-disk for 20s; 75s twin holder for 10s; 110s switchover",
        CoverageCase.WORKED_WHILE_DISK_WAS_EMPTY,
        CoverageCase.RESUMED_AFTER_RESTORE);
  }

  @Test
  void theGuardKillsTheProgramOfAPausedSupervisor() {
    Scripts.runUntil(
        Scenario.mixed(Set.of(Feature.SUPERVISED)),
        "10s pause holder for 15s",
        CoverageCase.PROGRAM_KILLED_BY_GUARD);
  }

  @Test
  void theOperatorRestoresAgainIfADiskIsLostBeforeTheBootstrap() {
    Scripts.runUntil(
        Scenario.mixed(Set.of(Feature.DISK_LOSS, Feature.RESTORES)),
        "70s restore for 3s; 71s wipe-disk n1 for 1s; 80s transfer",
        HistoryEvent.Type.CLUSTER_RESTORED);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aLeaderThatLosesAllAgentsWithoutRelaysHandsOver() {
    Scripts.runUntil(
        Scenario.AGENTS_UNHEARD,
        "26s transfer; 36s unplug agents-leader for 4.3s",
        CoverageCase.SUSPECTED_ITSELF);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aSiteThatBeginsWithTheLastMemberStillHasMostMembers() {
    Scripts.runUntil(
        Scenario.SITE_LOSS, "30s lose-site m18 for 20s", CoverageCase.SUSPECTED_ITSELF);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void workThatOutlivesACloseLearnsOfASuspension() {
    Scripts.runUntil(
        Scenario.STANDARD,
        "10s slow-callback for 40s; 10s close m1 for 60s; 22s lose-clock m1 for 0.5s;"
            + " 27s lose-clock m1 for 0.5s",
        CoverageCase.CLOSE_GAVE_UP);
  }

  /**
   * Otherwise the machine's clock would jump backwards for a process that was started in the
   * meantime.
   */
  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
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
}
