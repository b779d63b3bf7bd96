package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.baton.simulation.fault.FaultSchedule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replays schedules for which an invariant once reported a false violation:
 *
 * <ul>
 *   <li>{@code slow-round}: a holder was counted as connected while the network delayed its stream.
 *   <li>{@code successor-on-the-list}: promises were checked against the peer list from before a
 *       new process replaced a dead one.
 *   <li>{@code min-active-keeps-slots}: members with a negative priority kept their slots to
 *       satisfy {@code min_active}, but the shares of the other members were computed from all
 *       slots.
 * </ul>
 */
final class ReplaysTest {
  @ParameterizedTest
  @CsvSource({
    "slow-round, 33121505, 1",
    "successor-on-the-list, 33122334, 2",
    "min-active-keeps-slots, 33125719, 8"
  })
  void recordedScheduleViolatesNoInvariant(String name, long seed, int rounds) throws IOException {
    FaultSchedule schedule = FaultSchedule.parse(read("replays/" + name + ".txt"));

    Simulation.RunResult result =
        Simulation.run(
            Scenario.EVERY_MODE.withRounds(rounds).withLevel(2),
            seed,
            schedule,
            SimulationTrace.OFF);

    assertThat(result.coverage().faults()).isEqualTo(schedule.faults().size());
  }

  @Test
  @Tag("long")
  void aRestartedCandidateIgnoresTheVotesForItsEarlierRun() {
    replay(Scenario.REJOIN, 1798422802410148L);
  }

  @Test
  @Tag("long")
  void theOperatorCanNeedBothFailoverOverridesAtOnce() {
    replay(Scenario.REPLICATION, 1798422238138465L);
  }

  @Test
  @Tag("long")
  void aHandoverNeedNotWaitForABackupAfterEveryCopyWasWiped() {
    replay(Scenario.REPLICATION, 1798478341L);
  }

  @Test
  @Tag("long")
  void aReplicaThatReconnectsToARestoredPrimaryDoesNotTakeItsEarlierLineage() {
    replay(Scenario.REPLICATED_ZONES, 1798505579L);
  }

  /** Replays a seed that was found when 3 was the latest level. */
  private static void replay(Scenario scenario, long seed) {
    assertThatCode(() -> Simulation.run(scenario.withLevel(3), seed, SimulationTrace.OFF))
        .doesNotThrowAnyException();
  }

  private static String read(String name) throws IOException {
    try (InputStream file = ReplaysTest.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
          .replace('\n', ' ')
          .strip();
    }
  }
}
