package io.baton.agent.internal.stuck;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.stuck.Silence.State;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SilenceTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Silence silence = new Silence(0);
  private long nowNanos;

  private State pass(int seconds, boolean signs, Duration maxSilence) {
    State state = State.NORMAL;
    for (int i = 0; i < seconds; i++) {
      nowNanos += Duration.ofSeconds(1).toNanos();
      state = silence.sample(nowNanos, signs, maxSilence);
    }
    return state;
  }

  @Test
  void theLimitCountsFromTheLatestSign() {
    assertThat(pass(29, false, LIMIT)).isEqualTo(State.NORMAL);
    assertThat(pass(1, false, LIMIT)).isEqualTo(State.EXCEEDED);
    assertThat(pass(1, true, LIMIT)).isEqualTo(State.NORMAL);
    assertThat(pass(29, false, LIMIT)).isEqualTo(State.NORMAL);
  }

  @Test
  void aPauseOfTheWholeProcessDoesNotCount() {
    nowNanos += Duration.ofHours(1).toNanos();

    assertThat(pass(20, false, LIMIT)).isEqualTo(State.NORMAL);
  }

  @Test
  void workThatNeverHadARhythmGetsNoNote() {
    pass(1, true, Duration.ZERO);

    assertThat(pass(3_600, false, Duration.ZERO)).isEqualTo(State.NORMAL);
  }

  @Test
  void aSilenceIsUnusualOnlyIfTheWorkHasNotShownSimilarOnes() {
    pass(60, true, Duration.ZERO);
    assertThat(pass(60, false, Duration.ZERO)).isEqualTo(State.UNUSUAL);
    pass(1, true, Duration.ZERO);

    assertThat(pass(120, false, Duration.ZERO)).isEqualTo(State.NORMAL);
  }
}
