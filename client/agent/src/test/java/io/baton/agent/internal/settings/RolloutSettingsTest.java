package io.baton.agent.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.InvalidSettingException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RolloutSettingsTest {
  private static Map<String, String> environment(String id, String trial) {
    return Map.of("BATON_ROLLOUT", id, "BATON_ROLLOUT_TRIAL", trial);
  }

  @Test
  void theEnvironmentSuppliesWhatTheBuilderOmits() {
    assertThat(RolloutSettings.resolve(null, null, environment("v1", "")))
        .isEqualTo(new RolloutSettings("v1", Duration.ofSeconds(10)));
    assertThat(RolloutSettings.resolve("v2", null, environment("v1", "1m")))
        .isEqualTo(new RolloutSettings("v2", Duration.ofMinutes(1)));
    assertThat(RolloutSettings.resolve(null, null, environment("", "1m")).id()).isEmpty();
  }

  @Test
  void anInvalidVariableIsNamed() {
    for (String id : List.of(" ", "x".repeat(129), "$(HASH)")) {
      assertThatThrownBy(() -> RolloutSettings.resolve(null, null, environment(id, "")))
          .isInstanceOf(InvalidSettingException.class)
          .hasMessageContaining("BATON_ROLLOUT ");
    }
    for (String trial : List.of("10", "-1s", "2h")) {
      assertThatThrownBy(() -> RolloutSettings.resolve(null, null, environment("v1", trial)))
          .isInstanceOf(InvalidSettingException.class)
          .hasMessageContaining("BATON_ROLLOUT_TRIAL");
    }
  }
}
