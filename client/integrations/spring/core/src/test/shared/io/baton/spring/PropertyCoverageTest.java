package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.AgentBuilder;
import io.baton.spring.internal.ExtendedProperties;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;

/**
 * Verifies that the Spring properties cover the agent's settings, and that the manual lists them
 * all.
 */
final class PropertyCoverageTest {
  /**
   * The builder methods that take code or a new value for each start, or that the starter manages
   * itself.
   */
  private static final Set<String> WITHOUT_PROPERTY =
      Set.of(
          "check",
          "crashWitnessMarker",
          "defaultMember",
          "emergencyHook",
          "forOneCommand",
          "listener",
          "onResync",
          "ownsSlotsOnlyIf",
          "readiness",
          "replicatedService",
          "runPerSlot",
          "runtime",
          "shards",
          "shutdownHook",
          "specCommandRunner");

  private static final Map<String, String> RENAMED =
      Map.of("peers", "peers.bind", "insecurePeers", "peers.insecure");

  private static Stream<String> keysOf(Class<?> type, String prefix) {
    return Stream.of(type.getRecordComponents())
        .flatMap(component -> {
          String key = prefix + DataObjectPropertyName.toDashedForm(component.getName());
          return component.getType().isRecord()
              ? keysOf(component.getType(), key + ".")
              : Stream.of(key);
        });
  }

  private static List<String> keys() {
    return Stream.concat(keysOf(BatonProperties.class, ""), keysOf(ExtendedProperties.class, ""))
        .toList();
  }

  private static List<String> documentedKeys(String linePrefix) throws IOException {
    String page = Files.readString(Path.of("../../../../docs/reference/spring-properties.md"));
    return Pattern.compile("(?m)^" + Pattern.quote(linePrefix) + "([a-z.-]+)`")
        .matcher(page)
        .results()
        .map(row -> row.group(1))
        .toList();
  }

  @Test
  void everyAgentSettingHasAProperty() {
    List<String> settings =
        Stream.of(AgentBuilder.class.getMethods())
            .filter(method -> method.getReturnType() == AgentBuilder.class)
            .map(Method::getName)
            .filter(name -> !WITHOUT_PROPERTY.contains(name))
            .map(name -> RENAMED.getOrDefault(name, DataObjectPropertyName.toDashedForm(name)))
            .toList();

    assertThat(keys()).containsAll(settings);
  }

  @Test
  void theManualListsEveryProperty() throws IOException {
    assertThat(documentedKeys("| `baton.")).containsExactlyInAnyOrderElementsOf(keys());
    assertThat(documentedKeys("- `baton.groups.NAME."))
        .containsExactlyInAnyOrderElementsOf(keysOf(ExtendedProperties.Group.class, "").toList());
  }
}
