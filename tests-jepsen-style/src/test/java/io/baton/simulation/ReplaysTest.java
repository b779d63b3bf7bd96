package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.simulation.fault.FaultSchedule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plays schedules in which a checker once took for broken what was kept:
 *
 * <ul>
 *   <li>{@code slow-round}: a holder counted as connected while the network held up its stream.
 *   <li>{@code successor-on-the-list}: the peers who promise to keep quiet were those of the list
 *       before a new process took a dead one's place.
 *   <li>{@code min-active-keeps-slots}: members that are to have no slots kept theirs for {@code
 *       min_active}, and the others' shares were those of all slots.
 * </ul>
 */
final class ReplaysTest {
  @ParameterizedTest
  @CsvSource({
    "slow-round, 33121505, 1",
    "successor-on-the-list, 33122334, 2",
    "min-active-keeps-slots, 33125719, 8"
  })
  void breaksNothing(String name, long seed, int rounds) throws IOException {
    FaultSchedule schedule = FaultSchedule.parse(read("replays/" + name + ".txt"));

    Simulation.Played played =
        Simulation.play(
            Scenario.EVERY_MODE.withRounds(rounds).withLevel(2),
            seed,
            schedule,
            SimulationTrace.OFF);

    assertThat(played.coverage().faults()).isEqualTo(schedule.faults().size());
  }

  private static String read(String name) throws IOException {
    try (InputStream file = ReplaysTest.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
          .replace('\n', ' ')
          .strip();
    }
  }
}
