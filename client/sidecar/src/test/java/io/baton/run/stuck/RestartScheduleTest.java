package io.baton.run.stuck;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.stuck.RestartSchedule.Health;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RestartScheduleTest {
  private static final int NEVER = 1_000;

  private final RestartSchedule schedule = new RestartSchedule(Duration.ofMinutes(1));
  private long nowNanos;

  private int secondsUntilRestart(Health health) {
    for (int seconds = 0; seconds < NEVER; seconds++) {
      nowNanos += Duration.ofSeconds(1).toNanos();
      if (schedule.isDue(nowNanos, health, Duration.ofSeconds(30))) {
        schedule.onRestart(nowNanos);
        return seconds;
      }
    }
    return NEVER;
  }

  @Test
  void restartsLeaveTimeForAFailoverAndGoOnAtGrowingIntervals() {
    assertThat(Stream.generate(() -> secondsUntilRestart(Health.UNHEALTHY)).limit(8))
        .containsExactly(2, 3, 4, 6, 10, 18, 32, 32);
  }

  @Test
  void aProgramThatHasWorkedForTheWindowIsRestartedPromptlyAgain() {
    secondsUntilRestart(Health.UNHEALTHY);

    assertThat(secondsUntilRestart(Health.FINE)).isEqualTo(NEVER);
    assertThat(secondsUntilRestart(Health.UNHEALTHY)).isEqualTo(2);
  }

  @Test
  void aStartThatWasCutShortGetsTwiceTheTime() {
    assertThat(Stream.generate(() -> secondsUntilRestart(Health.STARTING)).limit(4))
        .containsExactly(30, 60, 120, 240);
  }
}
