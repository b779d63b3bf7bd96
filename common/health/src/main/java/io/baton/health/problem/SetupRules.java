package io.baton.health.problem;

import io.baton.health.AmountText;
import io.baton.health.TimeText;
import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.CoordinatorSetup;
import io.baton.proto.v1.GetStatusResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The problems of the coordinators' versions and settings. {@code baton doctor} applies the same
 * rules to what it has asked each coordinator, which also works without a leader. All maps are
 * keyed by coordinator id.
 */
public final class SetupRules {
  private SetupRules() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    SortedMap<String, String> versions = new TreeMap<>();
    SortedMap<String, CoordinatorSetup> setups = new TreeMap<>();
    for (CoordinatorCondition report : facts.currentReports()) {
      versions.put(report.getCoordinatorId(), report.getSetup().getVersion());
      setups.put(report.getCoordinatorId(), report.getSetup());
    }
    checkVersions(versions).ifPresent(found);
    checkLevel(
            facts.status(), setups.values().stream().map(CoordinatorSetup::getLatestLevel).toList())
        .ifPresent(found);
    checkSettings(setups, found);
    checkAccess(facts.status(), setups).ifPresent(found);
  }

  /** Reports that access control is off, once the coordinators' TLS modes allow turning it on. */
  private static Optional<Problem> checkAccess(
      GetStatusResponse status, SortedMap<String, CoordinatorSetup> setups) {
    boolean open = status.hasAccessEnforced() && !status.getAccessEnforced();
    Set<String> modes = Set.copyOf(values(setups, SetupRules::tlsMode).values());
    return open && modes.equals(Set.of("require"))
        ? Optional.of(
            Problem.of(
                ProblemCode.ACCESS_OPEN,
                "",
                "access control is off, so every client with a certificate or a token is an admin",
                new Remedy(
                    "print the grants that the connected clients need, review them, and run them",
                    "baton access propose")))
        : Optional.empty();
  }

  /** Reports an unfinished upgrade. */
  public static Optional<Problem> checkVersions(SortedMap<String, String> versions) {
    return differ(versions)
        ? Optional.of(
            Problem.of(
                ProblemCode.VERSIONS_DIFFER,
                "",
                "the coordinators run different versions: " + AmountText.byValue(versions),
                Remedy.advice("finish the upgrade, one coordinator at a time, the leader last")))
        : Optional.empty();
  }

  /** Reports that the feature level can be raised, given the levels that coordinators support. */
  public static Optional<Problem> checkLevel(GetStatusResponse status, List<Integer> supported) {
    int level = status.getFeatureLevel();
    int possible = supported.stream().min(Comparator.naturalOrder()).orElse(0);
    if (supported.size() < status.getCoordinatorsCount() || possible <= level) {
      return Optional.empty();
    }
    return Optional.of(
        Problem.of(
            ProblemCode.LEVEL_RAISABLE,
            "",
            "the cluster is at feature level %d, and all coordinators support level %d"
                .formatted(level, possible),
            new Remedy(
                "a leader of this version raises it by itself, which ends the option to roll back; to raise it now",
                "baton cluster raise-level")));
  }

  /** Reports the settings that must match but differ, and ports without authentication. */
  public static void checkSettings(
      SortedMap<String, CoordinatorSetup> setups, Consumer<Problem> found) {
    SortedMap<String, String> elections = values(setups, SetupRules::electionTimeout);
    SortedMap<String, String> modes = values(setups, SetupRules::tlsMode);
    if (differ(elections)) {
      found.accept(
          Problem.of(
              ProblemCode.SETTINGS_DIFFER,
              "timing.election-timeout",
              "timing.election-timeout differs between coordinators, and so does the safe TTL: "
                  + AmountText.byValue(elections),
              Remedy.advice(
                  "set the same value on all coordinators, and restart them one at a time")));
    }
    if (differ(modes)) {
      found.accept(
          Problem.of(
              ProblemCode.SETTINGS_DIFFER,
              "tls.mode",
              "tls.mode differs between coordinators, and the weakest mode determines the cluster's"
                  + " security: "
                  + AmountText.byValue(modes),
              Remedy.advice(
                  "move all coordinators to the same mode, and finally to require, restarting one at a"
                      + " time")));
    }
    List<String> exposed =
        setups.entrySet().stream()
            .filter(each -> each.getValue().getExposed())
            .map(Map.Entry::getKey)
            .toList();
    if (!exposed.isEmpty()) {
      boolean development = setups.values().stream().allMatch(CoordinatorSetup::getDevelopment);
      found.accept(
          Problem.of(
                  ProblemCode.INSECURE,
                  "",
                  "anyone who can reach the ports of "
                      + String.join(", ", exposed)
                      + " controls the cluster",
                  Remedy.advice(
                      "issue certificates for the coordinators (baton certs --help), and set tls.mode to"
                          + " require"))
              .withSeverity(development ? Severity.NOTE : Severity.WARNING));
    }
  }

  /** Lists the settings that {@link #checkSettings} compares. */
  public static String describeSettings(SortedMap<String, CoordinatorSetup> setups) {
    return "election timeout %s; TLS %s"
        .formatted(
            AmountText.byValue(values(setups, SetupRules::electionTimeout)),
            AmountText.byValue(values(setups, SetupRules::tlsMode)));
  }

  private static String electionTimeout(CoordinatorSetup setup) {
    return TimeText.range(setup.getElectionMinMillis(), setup.getElectionMaxMillis());
  }

  private static String tlsMode(CoordinatorSetup setup) {
    return setup.getTlsMode().isEmpty() ? "none" : setup.getTlsMode();
  }

  private static SortedMap<String, String> values(
      SortedMap<String, CoordinatorSetup> setups, Function<CoordinatorSetup, String> setting) {
    SortedMap<String, String> values = new TreeMap<>();
    setups.forEach((id, setup) -> values.put(id, setting.apply(setup)));
    return values;
  }

  private static boolean differ(Map<String, String> values) {
    return Set.copyOf(values.values()).size() > 1;
  }
}
