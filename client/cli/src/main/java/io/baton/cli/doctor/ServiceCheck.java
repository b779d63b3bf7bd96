package io.baton.cli.doctor;

import io.baton.cli.text.HealthStatus;
import io.baton.cli.text.StatusDiagnosis;
import io.baton.health.GroupHealth;
import io.baton.health.JobHealth;
import io.baton.health.ReplicationHealth;
import io.baton.health.ZoneHealth;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.JobRecord;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Summarizes the health of the groups. {@code baton status} has the details. */
final class ServiceCheck {
  private static final int SAFE_REPLICATION_LEVEL = 4;

  private ServiceCheck() {}

  static CheckReport of(ClusterFacts facts) {
    return facts
        .confirmedStatus()
        .map(status -> of(status, facts.problemJobs()))
        .orElse(new CheckReport("groups", "", List.of()));
  }

  private static CheckReport of(GetStatusResponse status, List<JobRecord> problemJobs) {
    Map<HealthStatus, List<Group>> groups = new EnumMap<>(HealthStatus.class);
    for (Group group : status.getGroupsList()) {
      // Spec warnings were shown when the spec was applied, and TimingCheck checks the TTLs.
      Group withoutWarnings = group.toBuilder().clearWarnings().build();
      groups
          .computeIfAbsent(HealthStatus.of(status, withoutWarnings), any -> new ArrayList<>())
          .add(withoutWarnings);
    }
    List<Finding> findings = new ArrayList<>();
    List<Group> notWorking = groups.getOrDefault(HealthStatus.DOWN, List.of());
    List<Group> down = notWorking.stream().filter(GroupHealth::isDown).toList();
    if (!down.isEmpty()) {
      findings.add(finding("no-active", Finding.Severity.DOWN, status, down));
    }
    List<Group> blocked = notWorking.stream().filter(ReplicationHealth::blocksWrites).toList();
    if (!blocked.isEmpty()) {
      findings.add(finding("writes-blocked", Finding.Severity.DOWN, status, blocked));
    }
    List<Group> degraded = groups.getOrDefault(HealthStatus.WARNING, List.of());
    if (!degraded.isEmpty()) {
      findings.add(finding("group-problem", Finding.Severity.WARNING, status, degraded));
    }
    replicationLevel(status).ifPresent(findings::add);
    if (!problemJobs.isEmpty()) {
      findings.add(
          Finding.warning(
              "job-problem",
              "",
              String.join("; ", JobHealth.problems(problemJobs)),
              "baton jobs --problems"));
    }
    if (status.getGroupsOfOldCopy() > 0) {
      findings.add(
          Finding.warning(
              "old-copy",
              "",
              "the coordinators' data was rolled back to an older copy, so no leases are granted in"
                  + " "
                  + MeasurementFormat.count(status.getGroupsOfOldCopy(), "group"),
              "baton recover --help"));
    }
    if (status.hasPaused()) {
      findings.add(
          Finding.warning(
              "paused",
              "",
              "the cluster is paused: automatic failover is off",
              "baton resume --cluster"));
    }
    for (String host : status.getDrainedHostsList()) {
      findings.add(
          Finding.warning(
              "host-drained",
              host,
              "host " + host + " is drained",
              "baton undrain --host " + host));
    }
    for (String zone : status.getDrainedZonesList()) {
      findings.add(
          Finding.warning(
              "zone-drained",
              zone,
              "zone " + zone + " is drained",
              "baton undrain --zone " + ZoneHealth.argument(zone)));
    }
    return new CheckReport(
        "groups",
        MeasurementFormat.count(status.getGroupsCount(), "group")
            + ", "
            + down.size()
            + " with no active member",
        findings);
  }

  /** Derived here, because coordinators that cannot raise the level do not warn about it. */
  private static Optional<Finding> replicationLevel(GetStatusResponse status) {
    List<String> replicated =
        status.getGroupsList().stream().filter(Group::hasReplication).map(Group::getName).toList();
    if (replicated.isEmpty() || status.getFeatureLevel() >= SAFE_REPLICATION_LEVEL) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.warning(
            "replication-level",
            "",
            "below feature level 4, a failed handover or promotion can promote a stale copy over a complete one in "
                + MeasurementFormat.abbreviate(replicated),
            "upgrade all coordinators, then: baton cluster raise-level"));
  }

  private static Finding finding(
      String id, Finding.Severity severity, GetStatusResponse status, List<Group> groups) {
    Group first = groups.get(0);
    String problem = StatusDiagnosis.firstProblem(status, first);
    List<String> others = groups.stream().skip(1).map(Group::getName).toList();
    return new Finding(
        id,
        severity,
        first.getName(),
        problem + (others.isEmpty() ? "" : "; also check " + MeasurementFormat.abbreviate(others)),
        others.isEmpty() ? "baton status " + first.getName() : "baton status");
  }
}
