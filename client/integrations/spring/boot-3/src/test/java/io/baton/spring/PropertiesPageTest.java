package io.baton.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Fails if the reference page of the Spring properties is stale. With {@code
 * -Dbaton.reference.update=true}, it rewrites the page instead. Both starters share the properties,
 * so only one of them runs this test.
 */
class PropertiesPageTest {
  private static final Path METADATA =
      Path.of("../core/target/classes/META-INF/spring-configuration-metadata.json");
  private static final Path PAGE = Path.of("../../../../docs/reference/spring-properties.md");

  @Test
  void pageIsCurrent() throws IOException {
    String generated = PropertiesPage.render(new ObjectMapper().readTree(METADATA.toFile()));

    if (Boolean.getBoolean("baton.reference.update")) {
      Files.writeString(PAGE, generated);
    } else {
      assertThat(PAGE)
          .as("docs/reference/spring-properties.md is stale; run scripts/update-reference")
          .usingCharset(UTF_8)
          .hasContent(generated);
    }
  }
}
