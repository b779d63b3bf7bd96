package io.baton.kubernetes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class PodLabelTest {
  @Test
  void rejectsLabelsThatKubernetesWouldRejectAndThePassiveValue() {
    for (String text :
        List.of("role", "=on", "role=", "role=passive", "a/b/c=on", "role=on-", "A/b=on")) {
      assertThatThrownBy(() -> PodLabel.parse(text))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("'" + text + "'");
    }
  }
}
