package io.baton.jepsen.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.baton.jepsen.cluster.OperatorShell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code baton doctor} as an operator would. For each fault, it must report only that fault,
 * name the responsible component, suggest a fix, and return the right exit code.
 */
record Doctor(OperatorShell shell) {
  /** It takes time for a fault to show, and for the repair of the last one to take effect. */
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** A finding. If it is an expected one, its advice is a part of the actual advice. */
  record Finding(String id, String about, String advice) {
    boolean matches(Finding actual) {
      return id.equals(actual.id) && about.equals(actual.about) && actual.advice.contains(advice);
    }
  }

  static Finding finding(String id, String about, String advice) {
    return new Finding(id, about, advice);
  }

  /** Returns a doctor that runs with another environment variable. */
  Doctor with(String variable, String value) {
    return new Doctor(shell.with(variable, value));
  }

  /** Waits for exactly these findings, twice in a row, because a single match may be luck. */
  void expect(int exitCode, Finding... expected) {
    await()
        .pollInSameThread()
        .atMost(TIMEOUT)
        .untilAsserted(() -> {
          check(exitCode, expected);
          check(exitCode, expected);
        });
  }

  private void check(int exitCode, Finding... expected) throws InterruptedException {
    String[] printed =
        shell
            .run(
                "code=0; baton doctor -o json --timeout 20s >doctor.json 2>>doctor.log || code=$?;"
                    + " echo $code; cat doctor.json")
            .split("\n", 2);
    assertThat(printed[1]).as("the output, with exit code " + printed[0]).isNotBlank();
    List<Finding> findings = new ArrayList<>();
    for (JsonElement each :
        JsonParser.parseString(printed[1]).getAsJsonObject().getAsJsonArray("findings")) {
      findings.add(finding(text(each, "id"), text(each, "about"), text(each, "advice")));
    }
    assertThat(findings).as(printed[1]).hasSameSizeAs(expected);
    assertThat(expected).as(printed[1]).allMatch(one -> findings.stream().anyMatch(one::matches));
    assertThat(Integer.parseInt(printed[0])).as("the exit code").isEqualTo(exitCode);
  }

  private static String text(JsonElement finding, String field) {
    return finding.getAsJsonObject().get(field).getAsString();
  }
}
