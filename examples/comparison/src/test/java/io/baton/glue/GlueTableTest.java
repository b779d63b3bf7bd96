package io.baton.glue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies that the comparison table in the migration guide has the actual line counts of these
 * programs.
 */
final class GlueTableTest {
  @ParameterizedTest
  @ValueSource(strings = {"WithBaton", "WithShedLock", "WithCurator", "WithSpringIntegration"})
  void theGuideHasTheCurrentLineCount(String program) throws IOException {
    long glue = countLines(program) - countLines("WithoutCoordination");

    assertThat(Files.readString(Path.of("../../docs/guides/migration.md")))
        .contains(program + ".java) | " + glue + " |");
  }

  private static long countLines(String program) throws IOException {
    return Files.readAllLines(Path.of("src/main/java/io/baton/glue", program + ".java")).stream()
        .filter(line -> !line.matches("|import .*|/\\*\\*.*"))
        .count();
  }
}
