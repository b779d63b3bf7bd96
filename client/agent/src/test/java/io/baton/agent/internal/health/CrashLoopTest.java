package io.baton.agent.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class CrashLoopTest {
  private long seconds;
  private final CrashLoop loop = new CrashLoop(() -> TimeUnit.SECONDS.toNanos(seconds));

  @Test
  void threeFailedStartsAreALoopUntilAStartLasts() {
    crashAfter(0, 0);
    loop.onFailure();
    assertThat(loop.isLooping()).isFalse();

    crashAfter(0);
    seconds += 3_600;
    assertThat(loop.isLooping()).as("on standby").isTrue();

    loop.onStart();
    seconds += 9;
    assertThat(loop.isLooping()).isTrue();
    seconds += 1;
    assertThat(loop.isLooping()).isFalse();

    crashAfter(0);
    assertThat(loop.isLooping()).as("after one failure of a later start").isFalse();
  }

  @Test
  void aServiceThatCrashesSlowlyIsNotTakenForRecoveredInBetween() {
    crashAfter(45, 40, 45);

    loop.onStart();
    seconds += 89;
    assertThat(loop.isLooping()).isTrue();
    seconds += 1;
    assertThat(loop.isLooping()).isFalse();
  }

  @Test
  void aFailureAfterALongRunEndsTheSeries() {
    crashAfter(0, 0, 600, 0, 0);

    assertThat(loop.isLooping()).isFalse();
  }

  private void crashAfter(long... runSeconds) {
    for (long run : runSeconds) {
      loop.onStart();
      seconds += run;
      loop.onFailure();
    }
  }
}
