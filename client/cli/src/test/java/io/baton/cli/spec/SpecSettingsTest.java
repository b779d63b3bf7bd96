package io.baton.cli.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.internal.grpc.GroupSpecCodec;
import io.baton.proto.v1.GroupSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verifies that the agent reads the settings of a new group as the CLI reads a group file. */
final class SpecSettingsTest {
  @Test
  void everySettingOfTheReferenceFileReachesTheCoordinatorsUnchanged() throws Exception {
    String text = Files.readString(Path.of("../../docs/reference/groups.yaml"));
    for (GroupFile group : SpecFile.read("groups.yaml", text, Map.of())) {
      GroupSpec sent = GroupSpecCodec.encode(SpecSettings.of(group.spec()));
      assertThat(SpecText.of("g", sent)).isEqualTo(SpecText.of("g", group.spec()));
    }
  }

  @Test
  void theAgentAcceptsTheFormsThatPropertiesHave() throws Exception {
    String file = "{group: g, demote-deadline: 90s, ttl: 10s, zones: [a, b]}";
    Map<String, String> settings =
        Map.of(
            "demoteDeadline",
            "1m 30s",
            "ttl",
            "PT10S",
            "zones",
            "a, b",
            "max-lag",
            "any",
            "spread",
            "");
    assertThat(GroupSpecCodec.encode(settings))
        .isEqualTo(SpecFile.read("f", file, Map.of()).get(0).spec());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tll           | 5s          | tll: 'tll' is not one of
          ttl           | 5           | ttl: '5' is not a duration
          ttl           | 5s!         | is not a duration
          ttl           | 0s          | must be greater than 0
          min-active    | -1          | must not be negative
          slots         | 99999999999 | too large
          mode          | both        | is not one of active-passive,
          mode          | sharded     | slots: is required
          zones.1       | b           | without gaps
          checks.db.tcp | db:1        | does not apply to a check of kind
          """)
  void theBuilderRejectsWhatItCannotRead(String key, String value, String message) {
    assertThatThrownBy(
            () -> Agent.builder().group("g").createGroup(Map.of(key, value, "checks.db.disk", "/")))
        .hasMessageStartingWith("createGroup: ")
        .hasMessageContaining(message);
  }
}
