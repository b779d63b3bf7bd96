package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.expiry.LockHoldTimes;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the remaining minimum hold time of a lock after clock skew and restarts. */
final class LockHoldTimesTest {
  private static final long START_MILLIS = 1_800_000_000_000L;
  private static final long MIN_HOLD_MILLIS = Duration.ofHours(23).toMillis();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the entry is applied at once, PT0S, PT23H",
    "the local clock is slightly ahead, PT50S, PT23H",
    "the local clock is behind, -PT5H, PT23H",
    "the coordinator restarts, PT20H, PT3H1M",
    "the hold time ended long ago, PT48H, PT0S"
  })
  void aLockIsHeldForTheRequestedMinimumTime(
      String description, Duration appliedAfter, Duration remaining) {
    LockHoldTimes holdTimes = new LockHoldTimes(() -> START_MILLIS + appliedAfter.toMillis());
    LockClaimState claim =
        new LockClaimState(
            "g",
            "daily",
            7,
            0,
            0,
            1,
            MIN_HOLD_MILLIS,
            START_MILLIS + MIN_HOLD_MILLIS,
            LockClaimState.Phase.RESTING,
            "",
            null);

    holdTimes.observe(Map.of(claim.key(), Optional.of(claim)), 0);

    assertThat(holdTimes.due(remaining.toNanos(), 10)).as(description).isEmpty();
    assertThat(holdTimes.due(remaining.toNanos() + 1, 10))
        .containsExactly(new LockCommand.Rested(7));
  }
}
