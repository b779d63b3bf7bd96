package io.baton.agent.internal.settings;

import static io.baton.agent.internal.settings.DurationVariable.SETTLE_TIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class DurationVariableTest {
  private static Map<String, String> environment(String value) {
    return Map.of("BATON_SETTLE_TIME", value);
  }

  @Test
  void theProgramsSettleTimeComesBeforeTheVariableAndTheDefault() {
    assertThat(SETTLE_TIME.resolve(Duration.ZERO, environment("1m"))).isZero();
    assertThat(SETTLE_TIME.resolve(null, environment("1m"))).hasMinutes(1);
    assertThat(SETTLE_TIME.resolve(null, environment(""))).hasSeconds(5);
  }

  @Test
  void aBadVariableIsNamed() {
    for (String value : List.of("soon", "-1s", "2h")) {
      assertThatThrownBy(() -> SETTLE_TIME.resolve(null, environment(value)))
          .hasMessageContaining("BATON_SETTLE_TIME");
    }
  }
}
