package io.baton.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that the mutants still apply to the sources. A mutant that does not apply tests nothing.
 */
final class MutantsTest {
  private static final Path ROOT = Checkout.root();
  private static final String FIX_INSTRUCTIONS =
      """
      These mutants no longer apply, because the sources have changed.
      In tests-jepsen-style/mutants/NAME.mutant, put the current code in the "-" lines and the
      code with the bug in the "+" lines. Confirm that the bug is detected, with
      "scripts/prove soak mutants -Dmutant=NAME".
      If the code can no longer have that bug, delete the file.
      """;

  @Test
  void everyMutantAppliesToTheSources() throws IOException {
    List<String> failures = new ArrayList<>();
    for (Map.Entry<String, Mutant> each : Mutant.all().entrySet()) {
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
  void everySimulationMutantPinsNoSeedAndNamesExistingInvariants() throws IOException {
    List<String> invariants = new ArrayList<>(List.of("Progress"));
    try (Stream<Path> files = Files.walk(ROOT.resolve("tests-jepsen-style/simulation/src/main"))) {
      files
          .filter(file -> file.toString().contains("/invariant/"))
          .forEach(file -> invariants.add(file.getFileName().toString().replace(".java", "")));
    }
    assertThat(Mutant.all())
        .isNotEmpty()
        .allSatisfy((name, mutant) -> {
          assertThat(mutant.description()).endsWith(".");
          if (mutant.isSimulated()) {
            assertThat(mutant.catcher()).doesNotContain("--seed");
            assertThat(mutant.caughtBy()).isSubsetOf(invariants);
          }
        });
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
}
