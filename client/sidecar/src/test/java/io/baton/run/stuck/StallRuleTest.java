package io.baton.run.stuck;

import static io.baton.run.stuck.ProcessSample.Activity.BLOCKED;
import static io.baton.run.stuck.ProcessSample.Activity.IDLE;
import static io.baton.run.stuck.ProcessSample.Activity.PARTLY_BLOCKED;
import static io.baton.run.stuck.ProcessSample.Activity.STOPPED;
import static io.baton.run.stuck.ProcessSample.Activity.TRACED;
import static io.baton.run.stuck.ProcessSample.Activity.WORKING;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.stuck.Instance.Phase;
import io.baton.run.stuck.ProcessSample.Activity;
import io.baton.run.stuck.StallRule.Finding;
import io.baton.run.stuck.StallRule.Port;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StallRuleTest {
  private static final Duration ALLOWANCE = Duration.ofSeconds(30);

  private final StallRule rule = new StallRule(0);
  private Duration maxSilence = Duration.ofSeconds(10);
  private Watchdog.Signs signs = Watchdog.Signs.initial(maxSilence, false);
  private Phase phase = Phase.RUNNING;
  private Port port = Port.INCONCLUSIVE;
  private long nowNanos;

  /** Takes a sample per second, each of which shows the same activity. */
  private Finding after(int seconds, Activity activity) {
    Finding finding = Finding.NONE;
    for (int i = 0; i < seconds; i++) {
      nowNanos += Duration.ofSeconds(1).toNanos();
      finding =
          rule.sample(
              new StallRule.Sample(nowNanos, phase, activity, port, signs, maxSilence, ALLOWANCE));
    }
    return finding;
  }

  private void receive(String message) {
    signs = signs.after(message, nowNanos);
  }

  @ParameterizedTest
  @CsvSource({"STOPPED, 0, 30", "BLOCKED, 0, 30", "STOPPED, 10, 10", "BLOCKED, 90, 90"})
  void aStoppedOrBlockedProcessHangsUntilItMoves(Activity activity, int setting, int limit) {
    maxSilence = Duration.ofSeconds(setting);

    assertThat(after(limit - 1, activity)).isEqualTo(Finding.NONE);
    assertThat(after(1, activity)).isEqualTo(Finding.valueOf(activity.name()));
    assertThat(after(1_000, IDLE)).isEqualTo(Finding.NONE);
  }

  @Test
  void aBlockedThreadOfAProgramThatStillServesIsNoHang() {
    assertThat(after(100, PARTLY_BLOCKED)).isEqualTo(Finding.PARTLY_BLOCKED);
    port = Port.PASSING;
    assertThat(after(100, BLOCKED)).isEqualTo(Finding.PARTLY_BLOCKED);
    assertThat(Finding.PARTLY_BLOCKED.isHang()).isFalse();
  }

  @Test
  void aProgramUnderADebuggerIsLeftAlone() {
    receive("WATCHDOG=1");
    port = Port.SILENT;

    assertThat(after(2, TRACED)).isEqualTo(Finding.NONE);
    assertThat(after(1_000, TRACED)).isEqualTo(Finding.TRACED);
    assertThat(Finding.TRACED.isHang()).isFalse();
    assertThat(after(9, IDLE)).isEqualTo(Finding.NONE);
  }

  @Test
  void aSilentPortIsAHangByDefaultUntilItGivesAnyResponse() {
    maxSilence = Duration.ZERO;
    port = Port.SILENT;
    assertThat(after(29, WORKING)).isEqualTo(Finding.NONE);
    assertThat(after(1, WORKING)).isEqualTo(Finding.NO_RESPONSE);
    port = Port.INCONCLUSIVE;
    assertThat(after(1_000, IDLE)).isEqualTo(Finding.NONE);
  }

  @Test
  void aSilentPortIsNoFindingDuringAStartOrAStop() {
    port = Port.SILENT;
    phase = Phase.STARTING;
    assertThat(after(100, IDLE)).isEqualTo(Finding.NONE);
    phase = Phase.STOPPING;
    assertThat(after(100, IDLE)).isEqualTo(Finding.NONE);
  }

  @Test
  void aStartMakesProgressWhileItKeepsWorkingButNotByTheBurstsOfItsRetries() {
    after(2, WORKING);
    after(1, IDLE);
    after(2, WORKING);
    assertThat(rule.makesProgress()).isFalse();
    after(1, WORKING);
    assertThat(rule.makesProgress()).isTrue();
    after(1, IDLE);
    assertThat(rule.makesProgress()).isFalse();
  }

  @Test
  void anAnnouncedStepIsProgressAndNoHangUntilItsEnd() {
    receive("WATCHDOG=1");
    receive("EXTEND_TIMEOUT_USEC=100000000");
    assertThat(after(99, IDLE)).isEqualTo(Finding.NONE);
    assertThat(rule.makesProgress()).isTrue();
    assertThat(after(1, IDLE)).isEqualTo(Finding.NO_KEEPALIVE);
    assertThat(rule.makesProgress()).isFalse();
  }

  @Test
  void anEndlessExtensionCoversNoStoppedProcessAndEndsWithTheStart() {
    receive("EXTEND_TIMEOUT_USEC=18446744073709551615");
    assertThat(after(1_000, BLOCKED)).isEqualTo(Finding.NONE);
    assertThat(after(10, STOPPED)).isEqualTo(Finding.STOPPED);
    receive("READY=1");
    assertThat(after(10, BLOCKED)).isEqualTo(Finding.BLOCKED);
  }

  @Test
  void keepalivesAreDueOnlyAfterTheFirstOne() {
    receive("READY=1\nSTATUS=WATCHDOG=1\nWATCHDOG=10\nEXTEND_TIMEOUT_USEC=-1\nWATCHDOG_USEC=");
    assertThat(after(100, IDLE)).isEqualTo(Finding.NONE);

    receive("STATUS=working\nWATCHDOG=1\n");
    assertThat(after(10, IDLE)).isEqualTo(Finding.NONE);
    assertThat(after(1, IDLE)).isEqualTo(Finding.NO_KEEPALIVE);
  }

  @Test
  void aRestartedProgramOwesItsFirstKeepaliveAfterAnAllowanceWithoutProgress() {
    signs = Watchdog.Signs.initial(maxSilence, true);
    assertThat(after(100, WORKING)).isEqualTo(Finding.NONE);
    assertThat(after(29, IDLE)).isEqualTo(Finding.NONE);
    assertThat(after(1, IDLE)).isEqualTo(Finding.NO_FIRST_KEEPALIVE);

    receive("WATCHDOG=1");
    assertThat(after(10, WORKING)).isEqualTo(Finding.NONE);
    assertThat(after(1, WORKING)).isEqualTo(Finding.NO_KEEPALIVE);
  }

  @Test
  void aProgramKeepsTheTimeoutThatItWasToldOrHasAskedFor() {
    receive("WATCHDOG=1");
    maxSilence = Duration.ofSeconds(2);
    assertThat(after(10, IDLE)).isEqualTo(Finding.NONE);

    receive("WATCHDOG=1\nWATCHDOG_USEC=60000000");
    assertThat(after(60, IDLE)).isEqualTo(Finding.NONE);
    assertThat(after(1, IDLE)).isEqualTo(Finding.NO_KEEPALIVE);
  }

  @Test
  void aTriggerIsAHangAtOnce() {
    receive("WATCHDOG=trigger");
    receive("WATCHDOG=1");

    assertThat(after(1, IDLE)).isEqualTo(Finding.TRIGGERED);
  }

  @Test
  void aSlowStopIsNoHangButAKillWithoutEffectIs() {
    receive("WATCHDOG=1");
    phase = Phase.STOPPING;
    assertThat(after(100, IDLE)).isEqualTo(Finding.NONE);

    phase = Phase.KILLING;
    assertThat(after(5, IDLE)).isEqualTo(Finding.UNKILLABLE);
  }

  @Test
  void aHangLastsWhileTheProgramIsBeingEnded() {
    after(10, STOPPED);
    phase = Phase.STOPPING;
    assertThat(after(1, IDLE)).isEqualTo(Finding.STOPPED);
    phase = Phase.KILLING;
    assertThat(after(100, IDLE)).isEqualTo(Finding.STOPPED);
  }
}
