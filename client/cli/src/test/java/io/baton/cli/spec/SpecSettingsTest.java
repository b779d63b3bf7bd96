package io.baton.cli.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.internal.grpc.GroupSpecCodec;
import io.baton.proto.v1.GroupSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Callable;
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lock-delay         | 30.000 ms             | rejected: is ambiguous
          lock-delay         | 1,5s                  | rejected: comma
          lock-delay         | 0.4ms                 | rejected: shorter than 1ms
          lock-delay         | 30s1m                 | 90s
          lock-delay         | 1m 30s                | 90s
          lock-delay         | 2 minutes             | 2m
          lock-delay         | 5M                    | 5m
          lock-delay         | PT1.5S                | 1.5s
          lock-delay         | 0.30000000000000004s  | 300ms
          lock-delay         | 0                     | 0ms
          ttl                | 0s                    | rejected: greater than 0
          history            | 90M                   | rejected: minutes or months
          history            | 2w                    | 336h
          history            | P2D                   | 48h
          checks.d.min-free  | 512Mi                 | 512MB
          checks.d.min-free  | 1.5 gb                | 1536MB
          checks.d.min-free  | 1GB 512MB             | 1536MB
          checks.d.min-free  | 2048                  | 2KB
          checks.d.min-free  | 2048.0                | 2KB
          checks.d.min-free  | 1.024 MB              | rejected: is ambiguous
          checks.d.min-free  | 1.024                 | rejected: is ambiguous
          checks.d.min-free  | 1 000 000             | rejected: is not a size
          checks.d.interval  | 10 sec                | 10s
          checks.d.rise      | 2.0                   | 2
          max-lag            | 10_000                | 10000
          max-lag            | 1e+06                 | 1000000
          max-lag            | -1                    | rejected: negative
          members.a.priority | -5                    | -5
          members.a.weight   | +5                    | 5
          members.a.weight   | 99999999999           | rejected: too large
          mode               | All_Active            | all-active
          failover           | MANUAL                | manual
          spread             | rack                  | rejected: is not one of
          """)
  void aValueMeansTheSameInAFileAndInCreateGroup(String key, String value, String meaning)
      throws Exception {
    Map<String, String> settings =
        new TreeMap<>(Map.of("checks.d.disk", "/", "checks.d.min-free", "1"));
    settings.put(key, value);
    String file = "{group: g, " + yaml(settings) + "}";
    List<Callable<GroupSpec>> readers =
        List.of(
            () -> SpecFile.read("f", file, Map.of()).get(0).spec(),
            () -> GroupSpecCodec.encode(settings));

    for (Callable<GroupSpec> reader : readers) {
      if (meaning.startsWith("rejected: ")) {
        assertThatThrownBy(reader::call)
            .hasMessageContainingAll(key, meaning.substring("rejected: ".length()));
      } else {
        assertThat(SpecSettings.of(reader.call())).containsEntry(key, meaning);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"lock-delay, 30s 1m, 90s", "checks.d.min-free, 512MB 1GB, 1536MB"})
  void createGroupAddsPartsInAnyOrder(String key, String value, String sum) {
    assertThat(GroupSpecCodec.encode(Map.of(key, value)))
        .isEqualTo(GroupSpecCodec.encode(Map.of(key, sum)));
  }

  /** Nests keys with dots, as the entries of a flow mapping. */
  private static String yaml(Map<String, String> settings) {
    StringJoiner entries = new StringJoiner(", ");
    Map<String, Map<String, String>> sections = new TreeMap<>();
    settings.forEach((key, value) -> {
      String[] parts = key.split("\\.", 2);
      if (parts.length == 1) {
        entries.add(key + ": '" + value + "'");
      } else {
        sections.computeIfAbsent(parts[0], any -> new TreeMap<>()).put(parts[1], value);
      }
    });
    sections.forEach((name, section) -> entries.add(name + ": {" + yaml(section) + "}"));
    return entries.toString();
  }

  @Test
  void theAgentAcceptsTheFormsThatPropertiesHave() throws Exception {
    String file = "{group: g, demote-deadline: 90s, ttl: 10s, zones: [a, b], max-lag: any}";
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
          ttl           | 1111111111111111 | is not a duration: write 500ms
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
