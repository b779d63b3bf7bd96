package io.baton.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.compat.TestResult.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SuiteRulesTest {
  private static final String FAILURE = "a.LockTest#waits failed: boom";
  private static final List<TestResult> RESULTS =
      List.of(
          new TestResult("a.LockTest#waits", Status.PASSED, ""),
          new TestResult("a.LockTest#waits", Status.FAILED, "boom"),
          new TestResult("a.LockTest#waitsLong", Status.PASSED, ""));

  private static SuiteRules rules(String line) {
    return SuiteRules.parse(List.of("[other agent]", line)).get("agent");
  }

  private static List<String> problems(String line) {
    return rules(line).problems(List.of("a.LockTest", "a.internal.CoreTest"), RESULTS);
  }

  @Test
  void aFailureIsAProblemUnlessItIsExcluded() {
    assertThat(problems("")).containsExactly(FAILURE);
    assertThat(problems("LockTest#waits wrong: two holders")).isEmpty();
  }

  @Test
  void anExclusionThatCoversAPassingTestIsStale() {
    assertThat(problems("LockTest internals: Core"))
        .containsExactly("the exclusion LockTest is stale: a.LockTest#waitsLong passes");
  }

  @Test
  void anExclusionThatMatchesNothingIsStale() {
    for (String pattern : List.of("Lock", "LockTest#wait", "b.*")) {
      assertThat(problems(pattern + " internals: Core"))
          .containsExactly(FAILURE, "the exclusion " + pattern + " is stale: it matches no test");
    }
  }

  @Test
  void onlyTheClassesOfAnExcludedPackageDoNotRun() {
    assertThat(rules("a.internal.* internals: Core").runs("a.internal.CoreTest")).isFalse();
    assertThat(rules("a.* internals: Core").runs("a.internal.CoreTest")).isTrue();
    assertThat(rules("CoreTest internals: Core").runs("a.internal.CoreTest")).isTrue();
  }

  @Test
  void anExclusionNeedsOneOfTheTwoReasons() {
    for (String line : List.of("LockTest", "LockTest wrong: ", "LockTest flaky: often")) {
      assertThatThrownBy(() -> rules(line)).hasMessageEndingWith(line);
    }
  }
}
