package io.baton.coordinator.state.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.TestSpecs;
import io.baton.files.internal.MetadataKeys;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class UnsupportedSettingTest {
  private static final String URL = "http://127.0.0.1:8080/";

  @Test
  void anAgentOfTheLastReleaseRunsOnlyAnHttpCheckWithoutOptions() {
    GroupSpec withOptions = http(URL, "status=200");

    assertThat(UnsupportedSetting.in(http(URL), Map.of())).isEmpty();
    assertThat(UnsupportedSetting.in(withOptions, Map.of()))
        .containsExactly(UnsupportedSetting.HTTP_OPTIONS);
    assertThat(UnsupportedSetting.in(withOptions, MetadataKeys.withSupported(Map.of()))).isEmpty();
    assertThat(withOptions.level()).isEqualTo(7);
  }

  @Test
  void aRequestThatMayWriteNeedsTheOptInForCommands() {
    Map<String, String> noCommands =
        MetadataKeys.withSupported(
            Map.of(MetadataKeys.UNSUPPORTED, MetadataKeys.UNSUPPORTED_COMMAND_CHECKS));

    assertThat(UnsupportedSetting.in(http(URL, "method=HEAD"), noCommands)).isEmpty();
    assertThat(UnsupportedSetting.in(http(URL, "method=POST"), noCommands))
        .containsExactly(UnsupportedSetting.COMMAND_CHECKS);
  }

  private static GroupSpec http(String... target) {
    return TestSpecs.withChecks(
        GroupSpec.DEFAULT,
        List.of(
            new GroupCheck("web", GroupCheck.Kind.HTTP, List.of(target), 0, 2_000, 1_000, 1, 3)));
  }
}
