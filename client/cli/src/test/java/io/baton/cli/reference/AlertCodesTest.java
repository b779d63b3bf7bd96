package io.baton.cli.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.health.problem.ProblemCode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Prometheus accepts a rule for a code that does not exist, and the rule then never fires. */
final class AlertCodesTest {
  private static final Pattern MATCHER = Pattern.compile("code(?:=|=~|!~)\"([^\"]+)\"");
  private static final Pattern OUTER_BAR = Pattern.compile("\\|(?![^(]*\\))");

  @Test
  void everyCodeInTheShippedAlertsExists() {
    String rules =
        Repository.read(Repository.ROOT.resolve("deploy/src/main/dist/monitoring/alerts.yml"));
    List<String> patterns =
        MATCHER.matcher(rules).results().flatMap(m -> OUTER_BAR.splitAsStream(m.group(1))).toList();

    assertThat(patterns)
        .contains("no-active")
        .allMatch(each -> Stream.of(ProblemCode.values()).anyMatch(c -> c.id().matches(each)));
  }
}
