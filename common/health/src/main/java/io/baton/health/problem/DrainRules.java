package io.baton.health.problem;

import io.baton.health.DrainedNames;
import io.baton.health.GroupHealth;
import io.baton.health.ZoneHealth;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Lease;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The problems of drained hosts, zones and members, which cannot take over. */
final class DrainRules {

  private DrainRules() {}

  static void checkCluster(ProblemFacts facts, Consumer<Problem> found) {
    GetStatusResponse status = facts.status();
    for (String host : DrainedNames.hosts(status).present()) {
      found.accept(
          Problem.of(
              ProblemCode.MEMBER_DRAINED,
              host,
              "host " + host + " is drained",
              Remedy.command("baton undrain --host " + Remedy.argument(host, "HOST"))));
    }
    for (String zone : DrainedNames.zones(status).present()) {
      found.accept(
          Problem.of(
              ProblemCode.MEMBER_DRAINED,
              zone,
              "zone " + zone + " is drained",
              Remedy.command("baton undrain --zone " + ZoneHealth.argument(zone))));
    }
    absent(
            "",
            "host",
            DrainedNames.hosts(status),
            host -> "--host " + Remedy.argument(host, "HOST"))
        .ifPresent(found);
    absent("", "zone", DrainedNames.zones(status), zone -> "--zone " + ZoneHealth.argument(zone))
        .ifPresent(found);
    queuedLeases(status)
        .collect(Collectors.groupingBy(Lease::getDrainWaitsFor, TreeMap::new, Collectors.toList()))
        .forEach((inProgress, leases) -> found.accept(queued(status, inProgress, leases)));
  }

  static Stream<Lease> queuedLeases(GetStatusResponse status) {
    return status.getGroupsList().stream()
        .flatMap(group -> group.getLeasesList().stream())
        .filter(lease -> !lease.getDrainWaitsFor().isEmpty());
  }

  private static Problem queued(GetStatusResponse status, String inProgress, List<Lease> leases) {
    Lease first = leases.get(0);
    boolean byZone =
        status.getMembersList().stream()
            .filter(
                m -> m.getGroup().equals(first.getGroup()) && m.getId().equals(first.getMember()))
            .anyMatch(m -> status.getDrainedZonesList().contains(m.getSite().getZone()));
    return Problem.of(
        ProblemCode.HANDOVER_PENDING,
        inProgress,
        "%s of %s%s is waiting for its turn in the drain of its %s; %s is in progress"
            .formatted(
                first.getMember(),
                first.getGroup(),
                leases.size() == 1 ? "" : " (and " + (leases.size() - 1) + " more)",
                byZone ? "zone" : "host",
                inProgress),
        Remedy.advice(
            "wait for that handover; if its successor cannot start, repair it, or repeat the drain to pass over it"));
  }

  /** An autoscaler drains many names a day, so one note covers all of a kind. */
  private static Optional<Problem> absent(
      String group, String kind, DrainedNames drained, UnaryOperator<String> arguments) {
    List<String> names = drained.recentlyAbsent();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    String of = group.isEmpty() ? "" : " of " + group;
    String text =
        names.size() == 1
            ? "%s %s%s is drained and absent".formatted(kind, names.get(0), of)
            : "%d %ss%s are drained and absent: %s"
                .formatted(names.size(), kind, of, GroupHealth.names(names));
    Remedy remedy =
        names.size() == 1
            ? Remedy.command("baton undrain " + arguments.apply(names.get(0)))
            : new Remedy(
                "nothing, or if none of them returns", ("baton forget --absent " + group).strip());
    return Optional.of(
        Problem.ofGroup(ProblemCode.ABSENT_DRAINED, group, kind + "s", text, remedy));
  }

  static void checkGroup(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    DrainedNames drained = DrainedNames.members(group.group());
    absent(group.name(), "member", drained, member -> group.name() + " " + member).ifPresent(found);
    for (String member : drained.present()) {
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
