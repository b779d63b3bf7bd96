package io.baton.jepsen.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.clients.WorkLog.Line;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WorkCheckerTest {
  @Test
  void successiveHoldersAndDifferentKindsMayWork() {
    assertThat(
            violations(
                "role x a 1 -",
                "lock y b 2 -",
                "job z b 2 10",
                "role x a 1 child",
                "job z b 2 10",
                "minute u a 1 10",
                "role v b 2 -",
                "lock w a 1 -",
                "job t a 1 12"))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"role", "lock", "job"})
  void aLineAfterTheSuccessorHasBegunIsAnOverlapAlsoWithinOneProcess(String kind) {
    assertThat(violations(kind + " x a 1 10", kind + " y a 1 12", kind + " x a 1 10"))
        .singleElement()
        .asString()
        .startsWith("overlap");
  }

  @Test
  void aSurvivingSubprocessIsAnOverlap() {
    assertThat(violations("role x a 1 -", "role y b 2 -", "role x a 1 child")).hasSize(1);
  }

  @Test
  void aDueTimeWithTwoHoldersIsRepeated() {
    assertThat(violations("job x a 1 10", "job y b 2 12", "job z b 2 10"))
        .singleElement()
        .asString()
        .startsWith("repeated due time");
  }

  private static List<String> violations(String... lines) {
    return WorkChecker.violations(Stream.of(lines).map(Line::parse).toList());
  }
}
