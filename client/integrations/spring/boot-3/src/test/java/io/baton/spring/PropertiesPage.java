package io.baton.spring;

import com.fasterxml.jackson.databind.JsonNode;
import io.baton.spring.internal.ExtendedProperties;
import java.lang.reflect.RecordComponent;
import java.util.Locale;

/** Generates {@code spring-properties.md} from the starter's configuration metadata. */
final class PropertiesPage {
  private static final String INTRODUCTION =
      """
      # Spring Boot properties

      This page lists the configuration properties of Baton's starters for Spring Boot 3 and 4. The
      [Spring guide](../guides/spring.md) shows how to use them.

      This page is generated from the starter's `spring-configuration-metadata.json`, which takes its descriptions from
      the Javadoc of `BatonProperties` and `ExtendedProperties`. To change it, edit the source and run
      `scripts/update-reference`.
      """;

  private static final String GROUPS =
      """

      ## Additional groups

      Each entry of `baton.groups` joins one more group. Its properties apply to that group, and have the same meaning
      as the properties of the same name directly under `baton`.

      """;

  private PropertiesPage() {}

  static String render(JsonNode metadata) {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    table(page, "Properties", "baton.", metadata);
    page.append(GROUPS);
    // The metadata does not describe the values of a map.
    list(page, "baton.groups.NAME.", ExtendedProperties.Group.class);
    table(page, "Actuator endpoint", "management.", metadata);
    return page.toString();
  }

  private static void table(StringBuilder page, String title, String prefix, JsonNode metadata) {
    page.append("\n## ").append(title).append("\n\n");
    page.append("| Property | Type | Default | Description |\n| --- | --- | --- | --- |\n");
    for (JsonNode property : metadata.path("properties")) {
      String name = property.path("name").asText();
      if (name.startsWith(prefix)) {
        String type = property.path("type").asText().replaceAll("\\w+[.$]", "");
        String defaultValue = property.path("defaultValue").asText();
        String cells =
            String.join(" | ", code(name), code(type), code(defaultValue), description(property));
        page.append("| ").append(cells).append(" |\n");
      }
    }
  }

  private static String description(JsonNode property) {
    String text = property.path("description").asText().replaceAll("\\s+", " ");
    if (text.isBlank()) {
      throw new IllegalStateException(property.path("name") + " needs a description in Javadoc");
    }
    String replacement = property.path("deprecation").path("replacement").asText();
    String advice = replacement.isEmpty() ? "" : " Use " + code(replacement) + " instead.";
    return text.replaceAll("[*<|]", "\\\\$0")
        + (property.has("deprecation") ? " Deprecated." + advice : "");
  }

  private static void list(StringBuilder page, String prefix, Class<?> type) {
    for (RecordComponent component : type.getRecordComponents()) {
      String name = component.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
      if (component.getType().isRecord()) {
        list(page, prefix + name + ".", component.getType());
      } else {
        page.append("- ").append(code(prefix + name)).append('\n');
      }
    }
  }

  private static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }
}
