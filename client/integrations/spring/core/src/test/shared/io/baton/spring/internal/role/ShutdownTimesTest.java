package io.baton.spring.internal.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

final class ShutdownTimesTest {
  @ParameterizedTest
  @CsvSource({
    "unrelated, 1, 10, 30, 32",
    "unrelated, 1, 300, 300, 302",
    "spring.lifecycle.timeout-per-shutdown-phase, 2m, 10, 120, 122",
    "spring.task.scheduling.shutdown.await-termination-period, 90s, 10, 90, 92",
    "spring.task.execution.shutdown.await-termination-period, 90s, 10, 30, 32",
    "baton.close-timeout, 20s, 300, 18, 20"
  })
  void usesTheLongestTimeThatAnySettingAllows(
      String key, String value, int demoteDeadline, int interrupt, int proceed) {
    MockEnvironment environment =
        new MockEnvironment()
            .withProperty("spring.task.scheduling.shutdown.await-termination", "true")
            .withProperty(key, value);

    assertThat(ShutdownTimes.of(environment, Duration.ofSeconds(demoteDeadline)))
        .isEqualTo(new ShutdownTimes(Duration.ofSeconds(interrupt), Duration.ofSeconds(proceed)));
  }
}
