package io.baton.run.stuck;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.os.ThreadState;
import io.baton.run.stuck.StallRule.Finding;
import io.baton.run.stuck.WatchedProgram.Phase;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StallRuleTest {
  private static final Duration START_TIME = Duration.ofSeconds(30);

  private final StallRule rule = new StallRule(0);
  private Duration maxSilence = Duration.ofSeconds(10);
  private Watchdog.Signs signs = new Watchdog.Signs(maxSilence, 0, false, false, false);
  private Phase phase = Phase.RUNNING;
  private boolean checkFails;
  private long nowNanos;
  private long switches;

  /** Takes a sample per second, during which the main thread stays in one state. */
  private Finding after(int seconds, char state) {
    Finding finding = Finding.NONE;
    for (int i = 0; i < seconds; i++) {
      nowNanos += Duration.ofSeconds(1).toNanos();
      ThreadState main = new ThreadState(1, 1, "app", state, switches, "", "");
      finding =
          rule.sample(
              new StallRule.Sample(
                  nowNanos, phase, Optional.of(main), signs, checkFails, maxSilence, START_TIME));
    }
    return finding;
  }

  @ParameterizedTest
  @ValueSource(chars = {'T', 'D'})
  void aStoppedOrBlockedProcessHasStalledAfterMaxSilenceAndUntilItMoves(char state) {
    assertThat(after(10, state)).isEqualTo(Finding.NONE);
    assertThat(after(1, state)).isEqualTo(Finding.BLOCKED);
    assertThat(after(1, 'S')).isEqualTo(Finding.NONE);
  }

  @Test
  void anIdleProcessAndOneThatSyncsAllTheTimeHaveNotStalled() {
    assertThat(after(100, 'S')).isEqualTo(Finding.NONE);
    for (int i = 0; i < 100; i++) {
      switches++;
      assertThat(after(1, 'D')).isEqualTo(Finding.NONE);
    }
  }

  @Test
  void withoutMaxSilenceAStoppedProcessIsOnlyANote() {
    maxSilence = Duration.ZERO;
    after(10, 'S');

    assertThat(after(1_000, 'T')).isEqualTo(Finding.UNUSUAL);
  }

  @Test
  void keepalivesAreDueOnlyAfterTheFirstOne() {
    signs = signs.after("READY=1\nSTATUS=WATCHDOG=1\nWATCHDOG=10");
    assertThat(after(100, 'S')).isEqualTo(Finding.NONE);

    signs = signs.after("STATUS=working\nWATCHDOG=1\n");
    assertThat(after(10, 'S')).isEqualTo(Finding.NONE);
    assertThat(after(1, 'S')).isEqualTo(Finding.NO_KEEPALIVE);
  }

  @Test
  void aRestartedProgramOwesItsFirstKeepaliveAfterTheTimeForAStart() {
    signs = new Watchdog.Signs(maxSilence, 0, true, false, false);
    assertThat(after(29, 'S')).isEqualTo(Finding.NONE);
    assertThat(after(1, 'S')).isEqualTo(Finding.NO_FIRST_KEEPALIVE);

    signs = signs.after("WATCHDOG=1");
    assertThat(after(10, 'S')).isEqualTo(Finding.NONE);
    assertThat(after(1, 'S')).isEqualTo(Finding.NO_KEEPALIVE);
  }

  @Test
  void aCheckThatFailsForMaxSilenceIsAVerdictUntilItPasses() {
    checkFails = true;
    assertThat(after(9, 'S')).isEqualTo(Finding.NONE);
    assertThat(after(1, 'S')).isEqualTo(Finding.CHECK_FAILS);
    checkFails = false;
    assertThat(after(1, 'S')).isEqualTo(Finding.NONE);
  }

  @Test
  void aFailingCheckIsNoFindingWithoutMaxSilenceOrDuringAStop() {
    after(10, 'S');
    checkFails = true;
    phase = Phase.STOPPING;
    assertThat(after(100, 'S')).isEqualTo(Finding.NONE);
    phase = Phase.RUNNING;
    maxSilence = Duration.ZERO;
    assertThat(after(1_000, 'S')).isEqualTo(Finding.NONE);
  }

  @Test
  void aLoweredLimitDoesNotApplyToAProgramThatWasToldTheEarlierOne() {
    signs = signs.after("WATCHDOG=1");
    maxSilence = Duration.ofSeconds(2);

    assertThat(after(10, 'S')).isEqualTo(Finding.NONE);
  }

  @Test
  void aTriggerIsAVerdictAtOnce() {
    signs = signs.after("WATCHDOG=trigger").after("WATCHDOG=1");

    assertThat(after(1, 'S')).isEqualTo(Finding.TRIGGERED);
  }

  @Test
  void aSlowStopIsNoVerdictButAKillWithoutEffectIs() {
    signs = signs.after("WATCHDOG=1");
    phase = Phase.STOPPING;
    assertThat(after(100, 'S')).isEqualTo(Finding.NONE);

    phase = Phase.KILLING;
    assertThat(after(5, 'Z')).isEqualTo(Finding.UNKILLABLE);
  }

  @Test
  void aVerdictLastsWhileTheProgramIsBeingEnded() {
    after(11, 'T');
    phase = Phase.STOPPING;
    assertThat(after(1, 'S')).isEqualTo(Finding.BLOCKED);
    phase = Phase.KILLING;
    assertThat(after(100, 'Z')).isEqualTo(Finding.BLOCKED);
  }
}
