package io.baton.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReportTest {
  @ParameterizedTest
  @CsvSource({
    "gate, passed a;passed b, true",
    "gate, passed a;failed b, false",
    "gate, passed a;skipped b, false",
    "soak, passed a;skipped b, false",
    "verify, passed a;skipped b, true",
    "verify, skipped a, false"
  })
  void aTierPassesOnlyIfItsTestsRanAndPassed(String tier, String results, boolean passed) {
    assertThat(report(tier, List.of(results.split(";", -1))).hasPassed()).isEqualTo(passed);
  }

  @Test
  void theReportHasTheCommitTheSeedTheDurationsAndEachProblem(@TempDir Path directory)
      throws Exception {
    Path surefire =
        Files.writeString(
            directory.resolve("TEST-A.xml"),
            """
            <testsuite>
              <testcase classname="A" name="works"/>
              <testcase classname="A" name="throws"><error/></testcase>
              <testcase classname="A" name="fails"><failure/></testcase>
              <testcase classname="A" name="isOff"><skipped/></testcase>
            </testsuite>
            """);

    assertThat(report("gate", Build.resultsIn(surefire)).text())
        .contains("gate FAILED in 2:05", "commit abc123", "seed 7", "1:01")
        .contains("failed A#throws", "failed A#fails", "skipped A#isOff")
        .contains("total: 1 passed, 2 failed, 1 skipped");
  }

  @ParameterizedTest
  @CsvSource({"gates, '', unknown tier", "soak, database, databases"})
  void aMistypedSelectionIsAnErrorAndNotAnEmptyRun(String tier, String area, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Selection(tier, area, ""))
        .withMessageContaining(message);
  }

  private static Report report(String tier, List<String> results) {
    Outcome outcome = Outcome.of("jobs", "A", results, Duration.ofSeconds(61));
    return new Report(
        new Selection(tier, "", ""), "abc123", 7, Duration.ofSeconds(125), List.of(outcome));
  }
}
