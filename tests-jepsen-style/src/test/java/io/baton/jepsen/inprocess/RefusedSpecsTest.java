package io.baton.jepsen.inprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the error messages for group spec files that can be parsed, but contain one value that the
 * cluster rejects. The cases are in {@code specs/refused.txt}, so that the messages are easy to
 * review.
 */
final class RefusedSpecsTest {
  private static final String FILE = "groups.yaml";

  @Test
  void theClustersRefusalStandsAtItsPlaceInTheFile(@TempDir Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    List<String> said = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    try (TimelessCoordinator coordinator = new TimelessCoordinator()) {
      for (String each : cases()) {
        int last = each.lastIndexOf("\n=> ");
        int first = each.indexOf('\n');
        Files.writeString(file, each.substring(first + 1, last));
        CommandLine run = CommandLine.run(coordinator, "apply", "--dry-run", "-f", file.toString());
        said.add(
            each.substring(0, first) + ": " + run.said().strip().replace(file + ":", FILE + ":"));
        expected.add(each.substring(0, first) + ": baton: " + each.substring(last + 4).strip());
      }
    }
    assertThat(said).isEqualTo(expected).hasSizeGreaterThan(20);
  }

  private static List<String> cases() throws IOException {
    try (InputStream file = RefusedSpecsTest.class.getResourceAsStream("/specs/refused.txt")) {
      return List.of(new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n==\n"));
    }
  }
}
