package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Verifies that every released Spring property keeps its name, type and default. Both starters
 * share the properties, so only one of them runs this test. {@code scripts/record-release} writes
 * the list of released properties.
 */
class ReleasedPropertiesTest {
  private static final Path METADATA =
      Path.of("../core/target/classes/META-INF/spring-configuration-metadata.json");
  private static final Path RELEASED =
      Path.of("../../../../proto/src/recorded/released/spring.txt");
  private static final Path CURRENT = Path.of("target/released/spring.txt");

  /** Removed or changed on purpose. The changelog has the upgrade steps. */
  private static final List<String> INTENDED =
      List.of(" baton.listeners.allow-message-loss:", " baton.fence.enabled:");

  @Test
  void releasedPropertiesKeepTheirNamesTypesAndDefaults() throws IOException {
    Set<String> properties = new TreeSet<>();
    for (JsonNode property : new ObjectMapper().readTree(METADATA.toFile()).path("properties")) {
      JsonNode defaultValue = property.path("defaultValue");
      properties.add(
          "property %s: %s%s"
              .formatted(
                  property.path("name").asText(),
                  property.path("type").asText(),
                  defaultValue.isMissingNode() ? "" : " = " + defaultValue));
    }
    Files.createDirectories(CURRENT.getParent());
    Files.write(CURRENT, properties);

    assertThat(Files.readAllLines(RELEASED))
        .filteredOn(line -> INTENDED.stream().noneMatch(line::contains))
        .filteredOn(line -> !properties.contains(line.substring(line.indexOf(' ') + 1)))
        .as("released properties that were removed or changed (each line starts with the release)")
        .isEmpty();
  }
}
