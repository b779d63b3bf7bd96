package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.LockCommand;
import io.baton.coordinator.state.model.LockClaimState;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the remaining minimum hold time of a lock after clock skew and restarts. */
final class LockHoldTimesTest {
  private static final long BEGIN = 1_800_000_000_000L;
  private static final long REST = Duration.ofHours(23).toMillis();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the entry is applied at once, PT0S, PT23H",
    "the local clock is slightly ahead, PT50S, PT23H",
    "the local clock is behind, -PT5H, PT23H",
    "the coordinator restarts, PT20H, PT3H1M",
    "the hold time ended long ago, PT48H, PT0S"
  })
  void aRestLastsAsLongAsWasAsked(String when, Duration heardAfter, Duration left) {
    LockHoldTimes rests = new LockHoldTimes(() -> BEGIN + heardAfter.toMillis());
    LockClaimState claim =
        new LockClaimState(
            "g", "daily", 7, 0, 0, 1, REST, BEGIN + REST, LockClaimState.Phase.RESTING);

    rests.observe(Map.of(claim.key(), Optional.of(claim)), 0);

    assertThat(rests.due(left.toNanos(), 10)).as(when).isEmpty();
    assertThat(rests.due(left.toNanos() + 1, 10)).containsExactly(new LockCommand.Rested(7));
  }
}
