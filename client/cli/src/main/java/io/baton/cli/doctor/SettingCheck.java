package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Remedy;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.ExamineResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks that the coordinators agree on the settings that must match, and that they require
 * authentication.
 */
final class SettingCheck {
  private SettingCheck() {}

  static CheckReport of(ClusterFacts facts) {
    SortedMap<String, String> elections = settingById(facts, SettingCheck::elections);
    SortedMap<String, String> modes =
        settingById(
            facts, response -> response.getTlsMode().isEmpty() ? "none" : response.getTlsMode());
    List<Problem> findings = new ArrayList<>();
    if (MeasurementFormat.hasDifferentValues(elections)) {
      findings.add(
          Problem.of(
              ProblemCode.SETTINGS_DIFFER,
              "timing.election-timeout",
              "timing.election-timeout differs between coordinators, and so does the safe TTL: "
                  + MeasurementFormat.byValue(elections),
              Remedy.advice(
                  "set the same value on all coordinators, and restart them one at a time")));
    }
    if (MeasurementFormat.hasDifferentValues(modes)) {
      findings.add(
          Problem.of(
              ProblemCode.SETTINGS_DIFFER,
              "tls.mode",
              "tls.mode differs between coordinators, and the weakest mode determines the cluster's"
                  + " security: "
                  + MeasurementFormat.byValue(modes),
              Remedy.advice(
                  "move all coordinators to the same mode, and finally to require, restarting one at a"
                      + " time")));
    }
    List<String> exposed =
        facts.examineResponses().stream()
            .filter(ExamineResponse::getExposed)
            .map(ExamineResponse::getCoordinatorId)
            .toList();
    if (!exposed.isEmpty()) {
      findings.add(
          Problem.of(
              ProblemCode.INSECURE,
              "",
              "anyone who can reach the ports of "
                  + String.join(", ", exposed)
                  + " controls the cluster",
              Remedy.advice(
                  "issue certificates for the coordinators (baton certs --help), and set tls.mode to"
                      + " require")));
    }
    String measured =
        "election timeout "
            + MeasurementFormat.byValue(elections)
            + "; TLS "
            + MeasurementFormat.byValue(modes);
    return new CheckReport(Area.SETTINGS, elections.isEmpty() ? "" : measured, findings);
  }

  private static String elections(ExamineResponse response) {
    return TimeFormats.setting(response.getElectionMinMillis())
        + ".."
        + TimeFormats.setting(response.getElectionMaxMillis());
  }

  private static SortedMap<String, String> settingById(
      ClusterFacts facts, Function<ExamineResponse, String> setting) {
    SortedMap<String, String> values = new TreeMap<>();
    facts
        .examineResponses()
        .forEach(response -> values.put(response.getCoordinatorId(), setting.apply(response)));
    return values;
  }
}
