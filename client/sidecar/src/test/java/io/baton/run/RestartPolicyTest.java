package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class RestartPolicyTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final long MINUTE = 60 * SECOND;

  @Test
  void theFirstRestartIsAtOnceAndPausesDouble() {
    RestartPolicy restarts = new RestartPolicy(4, MINUTE);

    assertThat(restarts.nextDelayNanos(0)).hasValue(0);
    assertThat(restarts.nextDelayNanos(SECOND)).hasValue(SECOND);
    assertThat(restarts.nextDelayNanos(3 * SECOND)).hasValue(2 * SECOND);
    assertThat(restarts.nextDelayNanos(6 * SECOND)).hasValue(4 * SECOND);
    assertThat(restarts.nextDelayNanos(11 * SECOND)).isEmpty();
  }

  @Test
  void whatWasLongAgoIsForgotten() {
    RestartPolicy restarts = new RestartPolicy(1, MINUTE);
    var _ = restarts.nextDelayNanos(0);

    assertThat(restarts.nextDelayNanos(MINUTE)).isEmpty();
    assertThat(restarts.nextDelayNanos(MINUTE + 1)).hasValue(0);
  }

  @Test
  void noneIsAllowedWhereNoneIsWanted() {
    assertThat(new RestartPolicy(0, MINUTE).nextDelayNanos(0)).isEmpty();
  }

  @Test
  void whoFailsAgainAndAgainStaysAwayForLonger() {
    RestartPolicy restarts = new RestartPolicy(0, MINUTE);

    assertThat(restarts.backoffNanos(0)).isEqualTo(SECOND);
    assertThat(restarts.backoffNanos(5 * SECOND)).isEqualTo(2 * SECOND);
    assertThat(restarts.backoffNanos(10 * SECOND)).isEqualTo(4 * SECOND);
    long last = 0;
    for (int i = 0; i < 10; i++) {
      last = restarts.backoffNanos((20 + i) * SECOND);
    }
    assertThat(last).isEqualTo(30 * SECOND);
    assertThat(restarts.backoffNanos(10 * MINUTE)).isEqualTo(SECOND);
  }
}
