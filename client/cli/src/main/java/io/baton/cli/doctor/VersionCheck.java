package io.baton.cli.doctor;

import io.baton.proto.v1.GetStatusResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Whether an upgrade was finished, and whom this command could not examine. */
final class VersionCheck {
  private VersionCheck() {}

  static CheckReport of(ClusterFacts facts) {
    SortedMap<String, String> versions = new TreeMap<>();
    facts.examinations().stream()
        .filter(each -> !each.version().isEmpty())
        .forEach(each -> versions.put(each.id(), each.version()));
    List<Finding> findings = new ArrayList<>();
    String own = facts.asker().version();
    if (MeasurementFormat.differ(versions)) {
      findings.add(
          Finding.warning(
              "versions-differ",
              "",
              "the coordinators run different versions: " + MeasurementFormat.byValue(versions),
              "finish the upgrade, one coordinator at a time, the leader last"));
    } else if (!versions.isEmpty() && !versions.containsValue(own)) {
      findings.add(
          Finding.note(
              "command-version",
              "",
              "this command is %s, and the coordinators are %s"
                  .formatted(own, versions.get(versions.firstKey())),
              "they work together; upgrade the older side for what the newer one offers"));
    }
    facts.confirmed().flatMap(status -> level(facts.roster(), status)).ifPresent(findings::add);
    facts.examinations().forEach(each -> unexamined(each).ifPresent(findings::add));
    String level =
        facts.roster().status().map(status -> "; feature level " + levelOf(status)).orElse("");
    return new CheckReport(
        "versions",
        versions.isEmpty() ? "" : MeasurementFormat.byValue(versions) + level,
        findings);
  }

  /** The first release says no level, and knows the first. */
  private static int levelOf(GetStatusResponse status) {
    return Math.max(1, status.getFeatureLevel());
  }

  private static Optional<Finding> level(ClusterRoster roster, GetStatusResponse status) {
    List<Integer> known =
        roster.answering().stream()
            .flatMap(contact -> contact.status().stream())
            .map(GetStatusResponse::getLatestLevel)
            .toList();
    if (known.size() < roster.coordinators().size()) {
      return Optional.empty();
    }
    return known.stream()
        .min(Comparator.naturalOrder())
        .filter(possible -> possible > levelOf(status))
        .map(
            possible ->
                Finding.note(
                    "level-raisable",
                    "",
                    "the cluster is at feature level %d, and all coordinators know level %d"
                        .formatted(levelOf(status), possible),
                    "once you need no way back to the old version: baton cluster raise-level"));
  }

  private static Optional<Finding> unexamined(CoordinatorFacts examination) {
    String id = examination.id();
    String lack = ": its disk, its certificate and its ways to the others are not looked at";
    return examination
        .obstacle()
        .map(
            why ->
                why.kind() == ContactFailure.Kind.UNKNOWN_CALL
                    ? Finding.note(
                        "too-old", id, id + " is too old to be examined" + lack, "upgrade " + id)
                    : Finding.warning(
                        "not-examined",
                        id,
                        id + " could not be examined (" + why.text() + ")" + lack,
                        "allow it more time (--timeout 30s), and look at its log"));
  }
}
