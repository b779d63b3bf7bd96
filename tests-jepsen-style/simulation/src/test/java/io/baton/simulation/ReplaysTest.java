package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.platform.SimDisk;
import io.baton.simulation.platform.SimScheduler;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replays the seeds and schedules that once failed. Each runs at the feature level that was the
 * latest when it was found, so that it still selects the same releases.
 */
final class ReplaysTest {
  /**
   * Replays schedules for which an invariant once reported a false violation:
   *
   * <ul>
   *   <li>{@code successor-on-the-list}: promises were checked against the peer list from before a
   *       new process replaced a dead one.
   *   <li>{@code min-active-keeps-slots}: members with a negative priority kept their slots to
   *       satisfy {@code min_active}, but the shares of the other members were computed from all
   *       slots.
   * </ul>
   */
  @ParameterizedTest
  @CsvSource({"successor-on-the-list, 33122334, 2", "min-active-keeps-slots, 33125719, 8"})
  @Tag(Tier.SLOW)
  void recordedScheduleViolatesNoInvariant(String name, long seed, int rounds) {
    replay(name, Scenario.EVERY_MODE.withRounds(rounds).withLevel(2), seed);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aRestartedCandidateIgnoresTheVotesForItsEarlierRun() {
    replay("votes-of-earlier-run", Scenario.REJOIN.withLevel(3), 1798422802410148L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aFailedSwitchoverReturnsAcrossZonesToAFormerHolderThatHasRejoined() {
    Scenario scenario =
        Scenario.mixed(
            Set.of(
                Feature.LOCKS,
                Feature.JOBS,
                Feature.HANDOVERS,
                Feature.ZONES,
                Feature.WITNESSES,
                Feature.BUSY_COORDINATORS,
                Feature.BROKEN_MEMBERS));

    replay("rejoined-former-holder", scenario.withLevel(5), 1798849634L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aChangeOfTheTtlIsRecognizedIfItRepeatsOneThatARestoreHasUndone() {
    Scenario scenario =
        Scenario.mixed(
            Set.of(
                Feature.JOBS,
                Feature.REPLICATION,
                Feature.OLD_AGENTS,
                Feature.UPGRADES,
                Feature.RESTORES,
                Feature.GRAY_FAILURES));

    replayWithTriggeredFaults("ttl-change-after-restore", scenario.withLevel(5), 1798853979L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void theRetryOfAFailingSlotStartsNoCoolDown() {
    Scenario scenario =
        Scenario.mixed(
            Set.of(
                Feature.MODES,
                Feature.LOCKS,
                Feature.JOBS,
                Feature.HANDOVERS,
                Feature.ZONES,
                Feature.WITNESSES,
                Feature.UPGRADES,
                Feature.RESTORES,
                Feature.BUSY_COORDINATORS,
                Feature.GRAY_FAILURES,
                Feature.BROKEN_MEMBERS,
                Feature.BAD_SLOTS));

    replayWithTriggeredFaults("retry-without-cool-down", scenario.withLevel(5), 5000038L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aReleaseThatMakesProgressMayOutlastItsDeadline() {
    Scenario scenario =
        Scenario.mixed(
            Set.of(
                Feature.MODES,
                Feature.LOCKS,
                Feature.REPLICATION,
                Feature.ZONES,
                Feature.DISK_LOSS,
                Feature.OLD_AGENTS,
                Feature.RESTORES,
                Feature.BUSY_COORDINATORS,
                Feature.BROKEN_MEMBERS));

    replay("release-with-progress", scenario.withLevel(5), 5001009L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void thePeersPromisesMayEndLongAfterTheFaultThatCostALease() {
    Scenario scenario =
        Scenario.mixed(
            Set.of(
                Feature.LOCKS,
                Feature.JOBS,
                Feature.HANDOVERS,
                Feature.REPLICATION,
                Feature.ZONES,
                Feature.OLD_AGENTS,
                Feature.UPGRADES,
                Feature.GRAY_FAILURES,
                Feature.BROKEN_MEMBERS,
                Feature.BAD_SLOTS));

    replayWithTriggeredFaults("promises-after-suspension", scenario.withLevel(5), 7000039L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aSlotThatFailsOnItsFormerHolderTooWaitsForItsBackoff() {
    Scenario scenario =
        Scenario.mixed(
            Set.of(
                Feature.MODES,
                Feature.LOCKS,
                Feature.HANDOVERS,
                Feature.REPLICATION,
                Feature.DISK_LOSS,
                Feature.OLD_AGENTS,
                Feature.BUSY_COORDINATORS,
                Feature.BROKEN_MEMBERS));

    replay("failed-return-of-a-slot", scenario.withLevel(5), 8000016L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aFollowerThatIsCutOffFromItsLeaderConfirmsNoView() {
    replayWithTriggeredFaults(
        "follower-cut-off-from-its-leader", Scenario.EXTENSIONS.withLevel(5), 1798865447L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aFailedSwitchoverReturnsToADrainedFormerHolderThatHasRejoined() {
    Scenario scenario =
        Scenario.mixed(
            Set.of(
                Feature.LOCKS,
                Feature.HANDOVERS,
                Feature.ZONES,
                Feature.DISK_LOSS,
                Feature.RESTORES,
                Feature.BUSY_COORDINATORS,
                Feature.GRAY_FAILURES,
                Feature.BROKEN_MEMBERS,
                Feature.BAD_SLOTS));

    replayWithTriggeredFaults(
        "return-to-a-drained-holder-that-rejoined", scenario.withLevel(5), 1798867236L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void noViewIsCurrentUnderLeadersThatCommitNothing() {
    Scenario scenario =
        Scenario.mixed(
            Set.of(
                Feature.REPLICATION,
                Feature.ZONES,
                Feature.WITNESSES,
                Feature.DISK_LOSS,
                Feature.OLD_AGENTS,
                Feature.UPGRADES,
                Feature.GRAY_FAILURES));

    replayWithTriggeredFaults("leaders-that-commit-nothing", scenario.withLevel(5), 12500036L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void anAgentWakesAgainAfterAFailedStepHasLeftAKeepaliveOverdue() {
    replayWithTriggeredFaults(
        "overdue-keepalive-without-a-thread", Scenario.EXTENSIONS.withLevel(5), 1798872907L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void workThatOutlivesACloseLearnsOfASuspension() {
    replay("suspended-after-close", Scenario.STORMY.withLevel(5), 1798876426L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aKeepaliveThatIsAcknowledgedAfterASuspensionIsNoRenewal() {
    Scenario scenario =
        Scenario.mixed(
            Set.of(
                Feature.MODES,
                Feature.JOBS,
                Feature.ZONES,
                Feature.WITNESSES,
                Feature.OLD_AGENTS,
                Feature.UPGRADES,
                Feature.RESTORES,
                Feature.GRAY_FAILURES,
                Feature.BROKEN_MEMBERS));
    replayWithTriggeredFaults("keepalive-across-a-suspension", scenario.withLevel(5), 1798905721L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void theOnlyOldAgentMayExpireWhileItCannotReachTheLeader() {
    replay("only-old-agent", Scenario.AGENTS_UNHEARD.withLevel(5), 1798849660L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void theOperatorCanNeedBothFailoverOverridesAtOnce() {
    replay("both-overrides", Scenario.REPLICATION.withLevel(3), 1798422238138465L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aCopyThatIsLongerThanEveryLaterPrimaryHasNoneOfTheirWrites() {
    replay("beyond-every-source", Scenario.REPLICATION.withLevel(4), 1798598816412335L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aHandoverNeedNotWaitForABackupAfterEveryCopyWasWiped() {
    replay("every-copy-wiped", Scenario.REPLICATION.withLevel(3), 1798478341L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aReplicaThatReconnectsToARestoredPrimaryDoesNotTakeItsEarlierLineage() {
    replay("restored-primary", Scenario.REPLICATED_ZONES.withLevel(3), 1798505579L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aCopyOfAPrimaryThatTheBackupMissedDoesNotGetTheNewLineage() {
    Set<Feature> features =
        Set.of(
            Feature.MODES,
            Feature.LOCKS,
            Feature.REPLICATION,
            Feature.WITNESSES,
            Feature.DISK_LOSS,
            Feature.OLD_AGENTS,
            Feature.UPGRADES,
            Feature.RESTORES);
    replay("promotion-after-backup", Scenario.mixed(features).withLevel(4), 1798676438L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aBackupFromBeforeARollbackCausesNoFalseViolation() {
    Set<Feature> features =
        Set.of(Feature.REPLICATION, Feature.OLD_AGENTS, Feature.UPGRADES, Feature.RESTORES);
    replay("rollback-after-backup", Scenario.mixed(features).withLevel(4), 507);
  }

  @Test
  void theOperatorRestoresAgainIfADiskIsLostBeforeTheBootstrap() {
    replay(
        "wipe-during-restore",
        Scenario.mixed(Set.of(Feature.DISK_LOSS, Feature.RESTORES)).withLevel(4),
        1);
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
          Simulation.run(Scenario.STANDARD.withLevel(5), seed, schedule, SimulationTrace.OFF);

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

  /** In this seed, an acknowledgement arrives after the agent has closed its stream. */
  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void acknowledgementOnAClosedStreamDoesNotConfirmALease() {
    replay("closed-stream", Scenario.EVERY_MODE.withLevel(4), 1_798_342_304L);
  }

  /**
   * With this seed, a TTL is raised between a leader's expiry decision and the round that carries
   * it.
   */
  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void expiryIsNotCheckedAgainstALaterSpec() {
    replay("later-spec", Scenario.EVERY_MODE.withLevel(2), 1_798_226_347L);
  }

  /**
   * With these seeds, a member loses a slot that may belong either to a much earlier failure or to
   * a new one.
   */
  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void repeatedFailuresOfAMemberCauseNoFalseViolation() {
    for (long seed : new long[] {167, 70105}) {
      replay("repeated-failures-" + seed, Scenario.EVERY_MODE.withLevel(2), seed);
    }
  }

  /** The holder's session ends before its lease does, which once hid the revocation. */
  @Test
  @Tag(Tier.GATE)
  @Tag(Area.SIMULATION)
  void aRevokedLeaseThatWentOnByPromisesCausesNoFalseViolation() {
    Scenario scenario =
        Scenario.mixed(
            Set.of(
                Feature.ZONES,
                Feature.OLD_AGENTS,
                Feature.UPGRADES,
                Feature.BUSY_COORDINATORS,
                Feature.BLOCKED_PORTS,
                Feature.OUTAGES));

    replay("revoked-claimant", scenario.withLevel(6), 1799076156732119L);
  }

  private static void replay(String name, Scenario scenario, long seed) {
    assertThat(RecordedRuns.run(name, scenario, seed).faults())
        .isEqualTo(RecordedRuns.schedule(name).faults().size());
  }

  /** With gray failures, the simulation adds disk freezes to those of the schedule. */
  private static void replayWithTriggeredFaults(String name, Scenario scenario, long seed) {
    assertThat(RecordedRuns.run(name, scenario, seed).faults())
        .isGreaterThanOrEqualTo(RecordedRuns.schedule(name).faults().size());
  }
}
