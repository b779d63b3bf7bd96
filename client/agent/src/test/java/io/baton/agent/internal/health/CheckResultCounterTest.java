package io.baton.agent.internal.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class CheckResultCounterTest {
  private final CheckResultCounter counter =
      new CheckResultCounter("db", CheckSettings.DEFAULT.thresholds(2, 3));

  @Test
  void healthIsUnknownUntilEnoughChecksHavePassed() {
    assertThat(counter.verdict())
        .isEqualTo(new Verdict(Verdict.State.UNKNOWN, "check db has not passed yet"));
    counter.succeeded();
    assertThat(counter.verdict().state()).isEqualTo(Verdict.State.UNKNOWN);
    counter.succeeded();
    assertThat(counter.verdict()).isEqualTo(Verdict.HEALTHY);
  }

  @Test
  void becomesUnhealthyAfterConsecutiveFailuresAndKeepsTheTriggeringReason() {
    becomeHealthy();
    counter.failed("one");
    counter.failed("two");
    assertThat(counter.verdict()).isEqualTo(Verdict.HEALTHY);
    counter.failed("three");
    assertThat(counter.verdict()).isEqualTo(new Verdict(Verdict.State.ILL, "check db: three"));
    counter.failed("four");
    assertThat(counter.verdict().reason()).isEqualTo("check db: three");
  }

  @Test
  void aSuccessResetsTheFailureCount() {
    becomeHealthy();
    for (int i = 0; i < 10; i++) {
      counter.failed("one");
      counter.failed("two");
      counter.succeeded();
    }
    assertThat(counter.verdict()).isEqualTo(Verdict.HEALTHY);
  }

  @Test
  void recoversAfterConsecutiveSuccesses() {
    for (int i = 0; i < 100; i++) {
      counter.failed("down");
    }
    counter.succeeded();
    counter.failed("down");
    counter.succeeded();
    assertThat(counter.verdict().state()).isEqualTo(Verdict.State.ILL);
    counter.succeeded();
    assertThat(counter.verdict()).isEqualTo(Verdict.HEALTHY);
  }

  @Test
  void combiningTwoResultsYieldsTheWorseOne() {
    Verdict unknown = new Verdict(Verdict.State.UNKNOWN, "new");
    Verdict unhealthy = new Verdict(Verdict.State.ILL, "ill");
    assertThat(Verdict.HEALTHY.and(unknown)).isEqualTo(unknown);
    assertThat(unknown.and(unhealthy)).isEqualTo(unhealthy);
    assertThat(unhealthy.and(unknown)).isEqualTo(unhealthy);
    assertThat(unhealthy.and(new Verdict(Verdict.State.ILL, "later"))).isEqualTo(unhealthy);
  }

  @Test
  void rejectsInvalidSettings() {
    assertThatThrownBy(() -> CheckSettings.DEFAULT.thresholds(0, 1)).hasMessageContaining("rise");
    assertThatThrownBy(() -> CheckSettings.DEFAULT.every(Duration.ZERO))
        .hasMessageContaining("interval");
  }

  private void becomeHealthy() {
    counter.succeeded();
    counter.succeeded();
  }
}
