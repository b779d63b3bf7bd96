package io.baton.cli.doctor;

import io.baton.health.AmountText;
import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Remedy;
import io.baton.health.problem.SetupRules;
import io.baton.proto.v1.GetStatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks for an unfinished upgrade. */
final class VersionCheck {
  private VersionCheck() {}

  static CheckReport of(ClusterFacts facts) {
    SortedMap<String, String> versions = new TreeMap<>();
    facts.examinations().stream()
        .filter(each -> !each.version().isEmpty())
        .forEach(each -> versions.put(each.id(), each.version()));
    List<Problem> findings = new ArrayList<>();
    String cliVersion = facts.client().version();
    SetupRules.checkVersions(versions).ifPresent(findings::add);
    if (findings.isEmpty() && !versions.isEmpty() && !versions.containsValue(cliVersion)) {
      findings.add(
          Problem.of(
              ProblemCode.COMMAND_VERSION,
              "",
              "the CLI version is %s, and the coordinator version is %s"
                  .formatted(cliVersion, versions.get(versions.firstKey())),
              Remedy.advice(
                  "the versions are compatible; upgrade the older side to use the newer features")));
    }
    facts
        .confirmedStatus()
        .flatMap(status -> level(facts.roster(), status))
        .ifPresent(findings::add);
    String level =
        facts
            .roster()
            .status()
            .map(status -> "; feature level " + status.getFeatureLevel())
            .orElse("");
    return new CheckReport(
        Area.VERSIONS, versions.isEmpty() ? "" : AmountText.byValue(versions) + level, findings);
  }

  private static Optional<Problem> level(ClusterRoster roster, GetStatusResponse status) {
    List<Integer> supportedLevels =
        roster.responding().stream()
            .flatMap(contact -> contact.status().stream())
            .map(GetStatusResponse::getLatestLevel)
            .toList();
    return SetupRules.checkLevel(status, supportedLevels);
  }
}
