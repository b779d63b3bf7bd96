package io.baton.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Movement;
import io.baton.agent.health.Tally;
import io.baton.agent.health.Verdict;
import io.baton.agent.lock.LockRequest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Checks that deprecated names behave like their replacements. */
@SuppressWarnings("deprecation")
class DeprecatedNamesTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void oldAndNewNamesBuildTheSameLockRequest() {
    LockRequest request = LockRequest.of("exports");

    assertThat(request.held(MINUTE, SECOND).patience(LockRequest.FOR_EVER))
        .isEqualTo(request.holdTimes(MINUTE, SECOND).waitTimeout(LockRequest.FOREVER));
  }

  @Test
  void tallyAppliesTheThresholdsThatCountsSets() {
    Tally tally = new Tally("db", CheckSettings.DEFAULT.counts(1, 2));

    tally.succeeded();
    assertThat(tally.verdict()).isEqualTo(Verdict.WELL);
    tally.failed("refused");
    assertThat(tally.verdict().isHealthy()).isTrue();
    tally.failed("refused");
    assertThat(tally.verdict().isUnhealthy()).isTrue();
  }

  @Test
  void movementFailsUntilTheNextHeartbeat() {
    AtomicLong nanos = new AtomicLong();
    Movement check = new Movement(SECOND, nanos::get);
    nanos.set(MINUTE.toNanos());

    assertThatThrownBy(check::run).hasMessageContaining("no progress");
    check.moved();
    assertThatCode(check::run).doesNotThrowAnyException();
  }
}
