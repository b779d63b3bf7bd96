package io.baton.jepsen.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CliResponsesTest {
  private static final CliResponses BEFORE =
      responses("{'groups': [{'name': 'orders', 'drained': ['m1'], 'renewedMillisAgo': '3'}]}");

  private static CliResponses responses(String json) {
    return new CliResponses(Map.of("groups", JsonParser.parseString(json.replace('\'', '"'))));
  }

  @Test
  void aLaterReleaseMayAddFields() {
    CliResponses after =
        responses(
            "{'groups': [{'name': 'orders', 'drained': ['m1'], 'renewedMillisAgo': '8', 'new': 1}],"
                + " 'more': []}");

    assertThat(BEFORE.missingIn(after)).isEmpty();
  }

  @Test
  void aLaterReleaseMayChangeTheAdviceButNotLoseAProblem() {
    CliResponses before = responses("{'problems': ['orders has no standby. Try: baton members']}");
    CliResponses detailed =
        responses("{'problems': ['a is drained', 'orders has no standby (a). Try: start one']}");
    CliResponses noted =
        responses("{'problems': [], 'findings': [{'text': 'orders has no standby'}]}");
    CliResponses lost = responses("{'problems': ['mail has no standby. Try: baton members']}");

    assertThat(before.missingIn(detailed)).isEmpty();
    assertThat(before.missingIn(noted)).hasSize(1);
    assertThat(before.missingIn(lost)).hasSize(1);
  }

  @Test
  void aLaterReleaseMayAddAFindingButNotChangeItsSeverity() {
    CliResponses before = findings("{'id': 'a', 'severity': 'DOWN', 'sinceMillis': 7}");
    CliResponses more =
        findings(
            "{'id': 'b', 'severity': 'NOTE'}, {'id': 'a', 'severity': 'DOWN', 'sinceMillis': 0}");

    assertThat(before.missingIn(more)).isEmpty();
    assertThat(before.missingIn(findings("{'id': 'a', 'severity': 'NOTE'}"))).hasSize(1);
  }

  private static CliResponses findings(String json) {
    String status = "{'findings': [" + json + "]}";
    return new CliResponses(Map.of("status", JsonParser.parseString(status.replace('\'', '"'))));
  }

  @Test
  void aProblemOfAMemberWithALongerNameIsAnotherProblem() {
    CliResponses before = responses("{'problems': ['orders waits for orders-1']}");

    assertThat(before.missingIn(responses("{'problems': ['orders waits for orders-10']}")))
        .hasSize(1);
  }

  @Test
  void reportsMissingAndChangedFields() {
    assertThat(BEFORE.missingIn(responses("{'groups': [{'name': 'orders'}]}")))
        .containsExactly("groups: groups [0] drained was [\"m1\"], but is now null");
    assertThat(BEFORE.missingIn(responses("{'groups': [{'name': 'orders', 'drained': ['m2']}]}")))
        .containsExactly("groups: groups [0] drained [0] was \"m1\", but is now \"m2\"");
    assertThat(BEFORE.missingIn(responses("{'groups': []}"))).hasSize(1);
  }
}
