package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.FailoverRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that docs/reference/failover-rules.md lists every failover rule, and that every rule
 * appears in a scenario transcript.
 */
final class FailoverDocTest {
  private static final Path PAGE = Path.of("../docs/reference/failover-rules.md");
  private static final Path SCENARIOS = Path.of("src/test/resources/scenarios");
  private static final Pattern ROW = Pattern.compile("\\| `([A-Z_]+)` \\| (.*) \\|");

  @Test
  void thePageListsTheRulesInOrder() throws IOException {
    List<String> rows = new ArrayList<>();
    for (String line : Files.readAllLines(PAGE)) {
      Matcher row = ROW.matcher(line);
      if (row.matches()) {
        rows.add(row.group(1) + ": " + row.group(2));
      }
    }

    assertThat(rows)
        .containsExactlyElementsOf(
            Arrays.stream(FailoverRule.Kind.values())
                .flatMap(
                    kind ->
                        Arrays.stream(FailoverRule.values())
                            .filter(r -> r.kind() == kind && !r.isRetired()))
                .map(rule -> rule + ": " + rule.text())
                .toList());
  }

  @Test
  void everyRuleAppearsInATranscript() throws IOException {
    String all;
    try (Stream<Path> files = Files.list(SCENARIOS)) {
      all = files.map(FailoverDocTest::read).collect(Collectors.joining());
    }
    TreeSet<String> words = new TreeSet<>(List.of(all.split("[^A-Z_]+")));

    assertThat(words)
        .containsAll(
            Stream.of(FailoverRule.values())
                .filter(r -> !r.isRetired())
                .map(FailoverRule::name)
                .toList());
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
