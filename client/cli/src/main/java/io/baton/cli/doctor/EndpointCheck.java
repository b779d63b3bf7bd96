package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Remedy;
import io.baton.proto.v1.Coordinator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks that the CLI's configured endpoints match the cluster's current coordinators. */
final class EndpointCheck {
  private EndpointCheck() {}

  static CheckReport of(ClusterFacts facts) {
    ClusterRoster roster = facts.roster();
    List<ContactResult> given =
        facts.client().endpoints().stream().flatMap(each -> roster.contact(each).stream()).toList();
    List<Problem> findings = new ArrayList<>();
    if (roster.status().isPresent()) {
      given.stream()
          .filter(contact -> roster.coordinatorAt(contact.address()).isEmpty())
          .forEach(contact -> findStale(roster, contact).ifPresent(findings::add));
      if (facts.client().fromEnvironment() && !facts.usesSharedAddress() && findings.isEmpty()) {
        missing(roster, given).ifPresent(findings::add);
      }
    } else if (roster.contacts().stream().allMatch(ContactResult::isAbsent)) {
      findings.add(
          Problem.of(
              ProblemCode.NOBODY_ANSWERS,
              "",
              "no coordinator responds at " + String.join(", ", facts.client().endpoints()),
              Remedy.advice(
                  "start a coordinator (baton server), or specify other endpoints with -e or"
                      + " BATON_ENDPOINTS")));
    }
    if (roster.status().isEmpty() && findings.isEmpty()) {
      // Another check reports why the coordinators returned no status.
      return new CheckReport(Area.ENDPOINTS, "", findings);
    }
    long inCluster = given.stream().filter(roster::isInCluster).count();
    return new CheckReport(
        Area.ENDPOINTS, inCluster + " of " + given.size() + " reach the cluster", findings);
  }

  private static Optional<Problem> findStale(ClusterRoster roster, ContactResult contact) {
    String address = contact.address();
    String text;
    if (roster.isForeign(contact)) {
      text =
          "%s is coordinator %s of another cluster: %s, with id %s"
              .formatted(
                  address,
                  contact.id(),
                  contact.hello().orElseThrow().getClusterName(),
                  contact.clusterId());
    } else if (contact.isAbsent()) {
      text =
          "%s is not the address of any coordinator, and none responds there (%s)"
              .formatted(address, contact.errorText());
    } else if (contact.hello().isPresent() && !roster.isInCluster(contact)) {
      text =
          "%s responds at %s, but is not in the cluster: it was removed, or never added"
              .formatted(contact.id(), address);
    } else {
      return Optional.empty();
    }
    return Optional.of(
        Problem.of(
            ProblemCode.ENDPOINT_STALE, address, text, Remedy.advice(endpointsAdvice(roster))));
  }

  private static Optional<Problem> missing(ClusterRoster roster, List<ContactResult> given) {
    List<String> missing =
        roster.coordinators().stream()
            .filter(each -> given.stream().noneMatch(contact -> refersTo(contact, each)))
            .map(Coordinator::getId)
            .toList();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                ProblemCode.ENDPOINT_MISSING,
                "",
                "BATON_ENDPOINTS does not include "
                    + String.join(", ", missing)
                    + ": a client that starts while the listed coordinators are down cannot find"
                    + " the cluster",
                Remedy.advice(endpointsAdvice(roster))));
  }

  private static boolean refersTo(ContactResult contact, Coordinator coordinator) {
    return contact.id().equals(coordinator.getId())
        || contact.address().equals(coordinator.getApiAddress());
  }

  private static String endpointsAdvice(ClusterRoster roster) {
    return roster.coordinators().stream()
        .map(Coordinator::getApiAddress)
        .collect(
            Collectors.joining(
                ",", "set BATON_ENDPOINTS=", " on this machine and for the services"));
  }
}
