package io.baton.cli.doctor;

import io.baton.proto.v1.GetStatusResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks for an unfinished upgrade, and reports coordinators that could not be examined. */
final class VersionCheck {
  private VersionCheck() {}

  static CheckReport of(ClusterFacts facts) {
    SortedMap<String, String> versions = new TreeMap<>();
    facts.examinations().stream()
        .filter(each -> !each.version().isEmpty())
        .forEach(each -> versions.put(each.id(), each.version()));
    List<Finding> findings = new ArrayList<>();
    String cliVersion = facts.client().version();
    if (MeasurementFormat.hasDifferentValues(versions)) {
      findings.add(
          Finding.warning(
              "versions-differ",
              "",
              "the coordinators run different versions: " + MeasurementFormat.byValue(versions),
              "finish the upgrade, one coordinator at a time, the leader last"));
    } else if (!versions.isEmpty() && !versions.containsValue(cliVersion)) {
      findings.add(
          Finding.note(
              "command-version",
              "",
              "the CLI version is %s, and the coordinator version is %s"
                  .formatted(cliVersion, versions.get(versions.firstKey())),
              "the versions are compatible; upgrade the older side to use the newer features"));
    }
    facts
        .confirmedStatus()
        .flatMap(status -> level(facts.roster(), status))
        .ifPresent(findings::add);
    facts.examinations().forEach(each -> checkExamined(each).ifPresent(findings::add));
    String level =
        facts.roster().status().map(status -> "; feature level " + levelOf(status)).orElse("");
    return new CheckReport(
        "versions",
        versions.isEmpty() ? "" : MeasurementFormat.byValue(versions) + level,
        findings);
  }

  /** Returns the feature level. The first release reports no level, and supports level 1. */
  private static int levelOf(GetStatusResponse status) {
    return Math.max(1, status.getFeatureLevel());
  }

  private static Optional<Finding> level(ClusterRoster roster, GetStatusResponse status) {
    List<Integer> supportedLevels =
        roster.responding().stream()
            .flatMap(contact -> contact.status().stream())
            .map(GetStatusResponse::getLatestLevel)
            .toList();
    if (supportedLevels.size() < roster.coordinators().size()) {
      return Optional.empty();
    }
    return supportedLevels.stream()
        .min(Comparator.naturalOrder())
        .filter(possible -> possible > levelOf(status))
        .map(
            possible ->
                Finding.note(
                    "level-raisable",
                    "",
                    "the cluster is at feature level %d, and all coordinators support level %d"
                        .formatted(levelOf(status), possible),
                    "once you no longer need to roll back: baton cluster raise-level"));
  }

  private static Optional<Finding> checkExamined(CoordinatorFacts examination) {
    String id = examination.id();
    String consequence = ": its disk, certificate and links to other coordinators were not checked";
    return examination
        .error()
        .map(
            failure ->
                failure.kind() == ContactFailure.Kind.UNKNOWN_CALL
                    ? Finding.note(
                        "too-old",
                        id,
                        id + " is too old to be examined" + consequence,
                        "upgrade " + id)
                    : Finding.warning(
                        "not-examined",
                        id,
                        id + " could not be examined (" + failure.text() + ")" + consequence,
                        "increase the timeout (--timeout 30s), and check its log"));
  }
}
