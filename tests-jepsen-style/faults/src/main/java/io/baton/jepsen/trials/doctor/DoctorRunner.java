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
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * The number of consecutive correct diagnoses that are required, because a single one may be
   * luck.
   */
  private static final int REQUIRED_MATCHES = 2;

  private final TrialLog log;
  private int faults;
  private int diagnosed;

  /**
   * An expected finding.
   *
   * @param about the subject that the finding must name
   * @param advice text that the finding's advice must contain
   */
  record Expected(String id, String about, String advice) {
    boolean matches(JsonObject finding) {
      return text(finding, "id").equals(id)
          && text(finding, "about").equals(about)
          && text(finding, "advice").contains(advice);
    }
  }

  private record Diagnosis(int code, List<JsonObject> findings) {
    boolean matches(int expectedCode, List<Expected> expected) {
      return code == expectedCode
          && findings.size() == expected.size()
          && expected.stream().allMatch(each -> findings.stream().anyMatch(each::matches));
    }
  }

  DoctorRunner(TrialLog log) {
    this.log = log;
  }

  int faults() {
    return faults;
  }

  int diagnosed() {
    return diagnosed;
  }

  /** A sequence of faults and repairs. */
  interface Series {
    void run() throws InterruptedException;
  }

  /** Runs the series, and keeps the cluster's logs if it fails. */
  void runSeries(LocalCluster cluster, Series series) throws InterruptedException {
    int before = log.violationCount();
    boolean passed = false;
    try {
      series.run();
      passed = log.violationCount() == before;
    } finally {
      if (!passed) {
        cluster.keepFiles();
        log.print("logs are in %s", cluster.directory());
      }
    }
  }

  /** Checks that {@code baton doctor} eventually reports no findings. */
  void expectHealthy(String title, OperatorShell shell) throws InterruptedException {
    if (awaitDiagnosis(title, shell, 0, List.of())) {
      log.print("%s", shell.run("baton doctor --timeout 20s || true").stripTrailing().indent(4));
    }
  }

  /**
   * Checks that {@code baton doctor} eventually reports exactly the expected findings, with the
   * given exit code.
   */
  void expectFindings(String title, OperatorShell shell, int code, Expected... expected)
      throws InterruptedException {
    faults++;
    diagnosed += awaitDiagnosis(faults + ". " + title, shell, code, List.of(expected)) ? 1 : 0;
  }

  private boolean awaitDiagnosis(
      String title, OperatorShell shell, int code, List<Expected> expected)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    int calls = 0;
    int consecutiveMatches = 0;
    Diagnosis diagnosis;
    do {
      diagnosis = runDoctor(shell);
      calls++;
      consecutiveMatches = diagnosis.matches(code, expected) ? consecutiveMatches + 1 : 0;
    } while (consecutiveMatches < REQUIRED_MATCHES
        && System.nanoTime() - startNanos < TIMEOUT.toNanos());
    log.print("%s: exit code %d after %d runs", title, diagnosis.code(), calls);
    for (JsonObject each : diagnosis.findings()) {
      log.print(
          "    %s %s: %s%n      Try: %s",
          text(each, "severity"), text(each, "id"), text(each, "text"), text(each, "advice"));
    }
    if (consecutiveMatches < REQUIRED_MATCHES) {
      log.recordViolation("%s: expected exit code %d and findings %s", title, code, expected);
    }
    return consecutiveMatches == REQUIRED_MATCHES;
  }

  private static Diagnosis runDoctor(OperatorShell shell) throws InterruptedException {
    String[] printed =
        shell
            .run(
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
    return new Diagnosis(Integer.parseInt(printed[0]), findings);
  }

  private static String text(JsonObject finding, String field) {
    return finding.get(field).getAsString();
  }
}
