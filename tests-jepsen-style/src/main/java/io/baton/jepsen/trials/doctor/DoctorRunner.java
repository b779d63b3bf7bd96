package io.baton.jepsen.trials.doctor;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.trials.TrialLog;
import java.time.Duration;
import java.util.List;

/** Runs {@code baton doctor} as an operator would, and checks its findings. Not thread-safe. */
final class DoctorRunner {
  /**
   * It takes time for a fault to become visible, and for the previous fault's repair to take
   * effect.
   */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /**
   * The number of consecutive correct diagnoses that are required, because a single one may be
   * luck.
   */
  private static final int IN_A_ROW = 2;

  private final TrialLog transcript;
  private int faults;
  private int found;

  /**
   * An expected finding.
   *
   * @param about the subject that the finding must name
   * @param advice text that the finding's advice must contain
   */
  record Expected(String id, String about, String advice) {
    boolean is(JsonObject finding) {
      return text(finding, "id").equals(id)
          && text(finding, "about").equals(about)
          && text(finding, "advice").contains(advice);
    }
  }

  private record Said(int code, List<JsonObject> findings) {
    boolean is(int expectedCode, List<Expected> expected) {
      return code == expectedCode
          && findings.size() == expected.size()
          && expected.stream().allMatch(each -> findings.stream().anyMatch(each::is));
    }
  }

  DoctorRunner(TrialLog transcript) {
    this.transcript = transcript;
  }

  int faults() {
    return faults;
  }

  int found() {
    return found;
  }

  /** A sequence of faults and repairs. */
  interface Series {
    void run() throws InterruptedException;
  }

  /** Runs the series, and keeps the cluster's logs if it fails. */
  void during(LocalCluster cluster, Series series) throws InterruptedException {
    int before = transcript.count();
    boolean well = false;
    try {
      series.run();
      well = transcript.count() == before;
    } finally {
      if (!well) {
        cluster.keepFiles();
        transcript.say("logs are in %s", cluster.directory());
      }
    }
  }

  /** Checks that {@code baton doctor} eventually reports no findings. */
  void healthy(String what, OperatorShell console) throws InterruptedException {
    if (comesTo(what, console, 0, List.of())) {
      transcript.say(
          "%s", console.type("baton doctor --timeout 20s || true").stripTrailing().indent(4));
    }
  }

  /**
   * Checks that {@code baton doctor} eventually reports exactly the expected findings, with the
   * given exit code.
   */
  void fault(String what, OperatorShell console, int code, Expected... expected)
      throws InterruptedException {
    faults++;
    found += comesTo(faults + ". " + what, console, code, List.of(expected)) ? 1 : 0;
  }

  private boolean comesTo(String what, OperatorShell console, int code, List<Expected> expected)
      throws InterruptedException {
    long begun = System.nanoTime();
    int calls = 0;
    int rightInARow = 0;
    Said said;
    do {
      said = ask(console);
      calls++;
      rightInARow = said.is(code, expected) ? rightInARow + 1 : 0;
    } while (rightInARow < IN_A_ROW && System.nanoTime() - begun < PATIENCE.toNanos());
    transcript.say("%s: exit code %d after %d runs", what, said.code(), calls);
    for (JsonObject each : said.findings()) {
      transcript.say(
          "    %s %s: %s%n      Try: %s",
          text(each, "severity"), text(each, "id"), text(each, "text"), text(each, "advice"));
    }
    if (rightInARow < IN_A_ROW) {
      transcript.broken("%s: expected exit code %d and findings %s", what, code, expected);
    }
    return rightInARow == IN_A_ROW;
  }

  private static Said ask(OperatorShell console) throws InterruptedException {
    String[] printed =
        console
            .type(
                "code=0; baton doctor -o json=v2 --timeout 20s >doctor.json 2>>doctor.log ||"
                    + " code=$?; echo $code; cat doctor.json")
            .split("\n", 2);
    List<JsonObject> findings =
        printed[1].isBlank()
            ? List.of()
            : JsonParser.parseString(printed[1])
                .getAsJsonObject()
                .getAsJsonArray("findings")
                .asList()
                .stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    return new Said(Integer.parseInt(printed[0]), findings);
  }

  private static String text(JsonObject finding, String field) {
    return finding.get(field).getAsString();
  }
}
