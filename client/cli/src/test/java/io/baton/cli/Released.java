package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Compares the current CLI with the record of earlier releases in {@code
 * proto/src/recorded/released}. Each recorded line is a version followed by one compatibility
 * guarantee. {@code scripts/record-release} writes the record.
 */
final class Released {
  private static final Path RECORDED = Path.of("../../proto/src/recorded/released");
  private static final Path CURRENT = Path.of("target/released");

  private Released() {}

  /** Returns the guarantees recorded in a file, without their versions. */
  static List<String> guarantees(String file) throws IOException {
    return Files.readAllLines(RECORDED.resolve(file)).stream()
        .map(Released::withoutVersion)
        .toList();
  }

  /**
   * Fails if a recorded guarantee is missing from {@code offered}, because it was removed or has
   * changed.
   */
  static void assertKept(String file, Set<String> offered) throws IOException {
    Files.createDirectories(CURRENT);
    Files.write(CURRENT.resolve(file), offered);
    assertThat(Files.readAllLines(RECORDED.resolve(file)))
        .filteredOn(line -> !offered.contains(withoutVersion(line)))
        .as("removed or changed since the release at the start of the line")
        .isEmpty();
  }

  private static String withoutVersion(String line) {
    return line.substring(line.indexOf(' ') + 1);
  }
}
