package io.baton.cli.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.baton.files.InvalidSettingsException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the errors for invalid group files: each gives the position, the key and the allowed
 * values. The cases are in {@code specs/bad.txt}, where they are easy to review. Each case has a
 * description, a file with one error, and the expected message.
 */
final class BadSpecsTest {
  private static final String FILE = "groups.yaml";

  /**
   * Ends an expected message that is only a prefix, because the full message grows with every new
   * setting.
   */
  private static final String ELLIPSIS = " ...";

  @TestFactory
  Stream<DynamicTest> reportsEachErrorWithItsPositionAndTheAllowedValues() throws IOException {
    return cases().stream()
        .map(each -> DynamicTest.dynamicTest(each.description(), () -> assertError(each)));
  }

  @Test
  void thereAreAtLeastFiftyCases() throws IOException {
    assertThat(cases()).hasSizeGreaterThanOrEqualTo(50);
  }

  @Test
  void excessiveNestingIsAnOrdinaryError() {
    for (String open : List.of("[", "{a: ", "- ")) {
      InvalidSettingsException error =
          catchThrowableOfType(
              InvalidSettingsException.class,
              () -> SpecFile.read(FILE, open.repeat(100_000), Map.of()));

      assertThat(error).as(open).isNotNull();
      assertThat(error.mistakes()).hasSize(1);
      assertThat(error.mistakes().get(0)).contains("is nested more than 100 levels deep");
    }
  }

  private static void assertError(Case testCase) {
    InvalidSettingsException error =
        catchThrowableOfType(
            InvalidSettingsException.class, () -> SpecFile.read(FILE, testCase.yaml(), Map.of()));

    assertThat(error).as(testCase.yaml()).isNotNull();
    assertThat(error.mistakes()).hasSize(1);
    if (testCase.expected().endsWith(ELLIPSIS)) {
      assertThat(error.mistakes().get(0)).startsWith(testCase.expected().replace(ELLIPSIS, ""));
    } else {
      assertThat(error.mistakes().get(0)).isEqualTo(testCase.expected());
    }
    assertThat(error.mistakes().get(0)).startsWith(FILE + ":");
  }

  /**
   * An invalid file and its expected error.
   *
   * @param description a description of the error
   */
  private record Case(String description, String yaml, String expected) {
    static Case of(String block) {
      List<String> lines = block.strip().lines().toList();
      int last = lines.size() - 1;
      return new Case(
          lines.get(0),
          String.join("\n", lines.subList(1, last)),
          lines.get(last).substring("=> ".length()));
    }
  }

  private static List<Case> cases() throws IOException {
    try (InputStream file = BadSpecsTest.class.getResourceAsStream("/specs/bad.txt")) {
      String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      return Stream.of(text.split("\n==\n")).map(Case::of).toList();
    }
  }
}
