package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.Claim;
import io.baton.coordinator.state.LockCommand;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LockRestsTest {
  private static final long BEGIN = 1_800_000_000_000L;
  private static final long REST = Duration.ofHours(23).toMillis();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "it is heard of at once, PT0S, PT23H",
    "this clock is a little ahead, PT50S, PT23H",
    "this clock is behind, -PT5H, PT23H",
    "the coordinator restarts, PT20H, PT3H1M",
    "it is long over, PT48H, PT0S"
  })
  void aRestLastsAsLongAsWasAsked(String when, Duration heardAfter, Duration left) {
    LockRests rests = new LockRests(() -> BEGIN + heardAfter.toMillis());
    Claim claim = new Claim("g", "daily", 7, 0, 0, 1, REST, BEGIN + REST, Claim.Phase.RESTING);

    rests.observe(Map.of(claim.key(), Optional.of(claim)), 0);

    assertThat(rests.due(left.toNanos(), 10)).as(when).isEmpty();
    assertThat(rests.due(left.toNanos() + 1, 10)).containsExactly(new LockCommand.Rested(7));
  }
}
