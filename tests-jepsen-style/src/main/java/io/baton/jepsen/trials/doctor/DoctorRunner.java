package io.baton.jepsen.trials.doctor;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.trials.TrialLog;
import java.time.Duration;
import java.util.List;

/** Runs {@code baton doctor} as an operator would, and judges what it says. One thread. */
final class DoctorRunner {
  /** A fault takes a while to show, and so does the repair of the one before. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** One right answer may be luck. */
  private static final int IN_A_ROW = 2;

  private final TrialLog transcript;
  private int faults;
  private int found;

  /**
   * A finding that has to be there.
   *
   * @param about whom it has to blame
   * @param advice a part of what it has to advise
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

  /** Faults and repairs, one after the other. */
  interface Series {
    void run() throws InterruptedException;
  }

  /** Runs it, and leaves the cluster's logs behind unless all was well. */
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

  /** It has to come to find nothing. */
  void healthy(String what, OperatorShell console) throws InterruptedException {
    if (comesTo(what, console, 0, List.of())) {
      transcript.say(
          "%s", console.type("baton doctor --timeout 20s || true").stripTrailing().indent(4));
    }
  }

  /** It has to come to find just that, and to end with that code. */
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
    transcript.say("%s: exit code %d, at call %d", what, said.code(), calls);
    for (JsonObject each : said.findings()) {
      transcript.say(
          "    %s %s: %s%n      Try: %s",
          text(each, "severity"), text(each, "id"), text(each, "text"), text(each, "advice"));
    }
    if (rightInARow < IN_A_ROW) {
      transcript.broken("%s: expected were exit code %d and %s", what, code, expected);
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
