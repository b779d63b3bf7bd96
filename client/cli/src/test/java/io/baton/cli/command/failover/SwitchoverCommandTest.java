package io.baton.cli.command.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SwitchoverCommandTest {
  @Test
  void theDefaultTimeoutCoversTheDeadlineAndTheHandover() {
    assertThat(SwitchoverCommand.defaultTimeout(Duration.ZERO)).isEqualTo(Duration.ofMinutes(1));
    assertThat(SwitchoverCommand.defaultTimeout(Duration.ofMinutes(5)))
        .isEqualTo(Duration.ofMinutes(6));
  }
}
