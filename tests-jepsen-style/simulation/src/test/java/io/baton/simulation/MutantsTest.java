package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.mutants.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that the mutants of {@code scripts/mutants} still apply to the sources. A mutant that
 * does not apply tests nothing.
 */
final class MutantsTest {
  private static final Path ROOT = Path.of("../..");
  private static final String SEED = "( --level \\d+)? --seed \\d+";
  private static final String FIX_INSTRUCTIONS =
      """
      These mutants no longer apply, because the sources have changed.
      In tests-jepsen-style/mutants/NAME.mutant, put the current code in the "-" lines and the
      code with the bug in the "+" lines. Then run "scripts/mutants NAME" to confirm that the bug
      is detected. If the code can no longer have that bug, delete the file.
      """;

  @Test
  void everyMutantAppliesToTheSources() throws IOException {
    List<String> failures = new ArrayList<>();
    for (Map.Entry<String, Mutant> each : mutants().entrySet()) {
      try {
        Map<String, String> sources = each.getValue().sources(ROOT);
        for (Map.Entry<String, String> source : sources.entrySet()) {
          assertThat(source.getValue())
              .as(each.getKey())
              .isNotEqualTo(Files.readString(ROOT.resolve(source.getKey())));
        }
      } catch (IOException | IllegalArgumentException e) {
        failures.add(each.getKey() + ": " + e.getMessage());
      }
    }
    assertThat(failures).as(FIX_INSTRUCTIONS).isEmpty();
  }

  @Test
  void everySimulationMutantNamesExistingInvariants() throws IOException {
    List<String> invariants = invariants();
    for (Map.Entry<String, Mutant> each : mutants().entrySet()) {
      Mutant mutant = each.getValue();
      assertThat(mutant.description()).as(each.getKey()).endsWith(".");
      if (mutant.catcher().startsWith("simulation") && !mutant.changes().isEmpty()) {
        assertThat(mutant.caughtBy()).as(each.getKey()).isSubsetOf(invariants);
      }
    }
  }

  /**
   * Each scenario also needs a control run, because a failure that occurs in the unmodified code
   * proves nothing about a mutant.
   */
  @Test
  void everyScenarioThatDetectsMutantsHasAControlRun() throws IOException {
    Map<Boolean, Set<String>> catchers =
        mutants().values().stream()
            .filter(mutant -> mutant.catcher().startsWith("simulation"))
            .collect(
                Collectors.partitioningBy(
                    mutant -> mutant.caughtBy().equals(List.of("nobody")),
                    Collectors.mapping(
                        mutant -> mutant.catcher().replaceAll(SEED, ""), Collectors.toSet())));
    assertThat(catchers.get(true)).isEqualTo(catchers.get(false));
  }

  @Test
  void editIgnoresWhitespaceAndMustMatchExactlyOnce(@TempDir Path root) throws IOException {
    Files.writeString(root.resolve("A.java"), "  int sum(int a,\n      int b) { return a + b; }\n");
    assertThat(applyEdit(root, "-int sum(int a, int b) {", "+int sum(int b, int a) {"))
        .isEqualTo("  int sum(int b, int a) { return a + b; }\n");
    assertThatThrownBy(() -> applyEdit(root, "-int", "+long"))
        .hasMessageContaining("more than once");
    assertThatThrownBy(() -> applyEdit(root, "-long", "+int")).hasMessageContaining("not found");
  }

  private static String applyEdit(Path root, String before, String after) throws IOException {
    Path file = root.resolve("bug.mutant");
    Files.write(
        file,
        List.of(
            "# A bug.",
            "# rule: 1",
            "# catcher: simulation",
            "# caught by: Progress",
            "in A.java",
            before,
            after));
    return Mutant.read(file).sources(root).getOrDefault("A.java", "");
  }

  /** Returns the names under which violations are reported. */
  private static List<String> invariants() {
    List<String> names = new ArrayList<>(List.of("Progress"));
    new SimulatedCluster(Scenario.STANDARD, 1, SimulationTrace.OFF)
        .invariants()
        .forEach(i -> names.add(i.name()));
    return names;
  }

  private static Map<String, Mutant> mutants() throws IOException {
    Map<String, Mutant> mutants = new TreeMap<>();
    try (Stream<Path> files = Files.list(Path.of("../mutants"))) {
      for (Path file : files.toList()) {
        mutants.put(file.getFileName().toString(), Mutant.read(file));
      }
    }
    assertThat(mutants).isNotEmpty();
    return mutants;
  }
}
