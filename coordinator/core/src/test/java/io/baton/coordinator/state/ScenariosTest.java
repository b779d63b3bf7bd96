package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each transcript in {@code scenarios} and compares the output with the file. To regenerate
 * the files, run {@code mvn test -Dtest=ScenariosTest -Dscenarios.rewrite=true} and review the
 * diff.
 */
final class ScenariosTest {
  private static final Path SOURCES = Path.of("src/test/resources/scenarios");

  @ParameterizedTest(name = "{0}")
  @MethodSource("names")
  void theOutputMatchesTheTranscript(String name) throws Exception {
    String expected = Files.readString(directory().resolve(name));

    String actual = Scenario.play(expected);

    if (Boolean.getBoolean("scenarios.rewrite")) {
      Files.writeString(SOURCES.resolve(name), actual);
    } else {
      assertThat(actual).isEqualTo(expected);
    }
  }

  /** A transcript at a lower level shows nothing about a cluster that serves. */
  @Test
  void onlyTranscriptsOfReplayRulesAndOfTheRaiseChooseALevel() throws Exception {
    for (String name : names().toList()) {
      assertThat(Files.readAllLines(directory().resolve(name)).stream())
          .as("levels in %s", name)
          .filteredOn(line -> line.startsWith("> level "))
          .hasSize(name.startsWith("replay-") || name.startsWith("raise-") ? 1 : 0);
    }
  }

  static Stream<String> names() throws IOException, URISyntaxException {
    try (Stream<Path> files = Files.list(directory())) {
      return files.map(p -> p.getFileName().toString()).sorted().toList().stream();
    }
  }

  private static Path directory() throws URISyntaxException {
    return Path.of(Objects.requireNonNull(ScenariosTest.class.getResource("/scenarios")).toURI());
  }
}
