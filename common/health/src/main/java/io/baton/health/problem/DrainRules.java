package io.baton.health.problem;

import io.baton.health.ZoneHealth;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Lease;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The problems of drained hosts, zones and members, which cannot take over. */
final class DrainRules {

  private DrainRules() {}

  static void checkCluster(ProblemFacts facts, Consumer<Problem> found) {
    GetStatusResponse status = facts.status();
    for (String host : status.getDrainedHostsList()) {
      found.accept(
          Problem.of(
              ProblemCode.HOST_DRAINED,
              host,
              "host " + host + " is drained",
              Remedy.command("baton undrain --host " + Remedy.argument(host, "HOST"))));
    }
    for (String zone : status.getDrainedZonesList()) {
      found.accept(
          Problem.of(
              ProblemCode.ZONE_DRAINED,
              zone,
              "zone " + zone + " is drained",
              Remedy.command("baton undrain --zone " + ZoneHealth.argument(zone))));
    }
    status.getGroupsList().stream()
        .flatMap(group -> group.getLeasesList().stream())
        .filter(lease -> !lease.getDrainWaitsFor().isEmpty())
        .collect(Collectors.groupingBy(Lease::getDrainWaitsFor, TreeMap::new, Collectors.toList()))
        .forEach((inProgress, leases) -> found.accept(queued(status, inProgress, leases)));
  }

  private static Problem queued(GetStatusResponse status, String inProgress, List<Lease> leases) {
    Lease first = leases.get(0);
    boolean byZone =
        status.getMembersList().stream()
            .filter(
                m -> m.getGroup().equals(first.getGroup()) && m.getId().equals(first.getMember()))
            .anyMatch(m -> status.getDrainedZonesList().contains(m.getSite().getZone()));
    return Problem.of(
        ProblemCode.DRAIN_QUEUED,
        inProgress,
        "%s of %s%s is waiting: its %s is drained one group at a time, and %s is in progress"
            .formatted(
                first.getMember(),
                first.getGroup(),
                leases.size() == 1 ? "" : " (and " + (leases.size() - 1) + " more)",
                byZone ? "zone" : "host",
                inProgress),
        Remedy.advice("wait for that handover"));
  }

  static void checkGroup(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    for (String member : group.group().getDrainedList()) {
      boolean stillPrimary =
          group.group().hasReplication()
              && group.group().getLeasesList().stream()
                  .anyMatch(lease -> lease.getMember().equals(member));
      found.accept(
          group.problem(
              ProblemCode.MEMBER_DRAINED,
              member,
              group.describe(member)
                  + " is drained"
                  + (stillPrimary ? ", but is still the primary" : ""),
              Remedy.command(group.command(stillPrimary ? "drain" : "undrain") + " " + member)));
    }
  }
}
