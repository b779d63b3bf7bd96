package io.baton.cli.doctor;

import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.ExamineResponse;
import io.baton.proto.v1.WayExamination;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks that the ports of running coordinators are reachable from this machine and from the other coordinators. A coordinator that is down is reported once by {@link QuorumCheck}, rather than here for each port.
 */
final class PortCheck {
  private final ClusterFacts facts;
  private final ClusterRoster roster;
  private final List<Finding> findings = new ArrayList<>();

  private PortCheck(ClusterFacts facts) {
    this.facts = facts;
    this.roster = facts.roster();
  }

  static CheckReport of(ClusterFacts facts) {
    PortCheck check = new PortCheck(facts);
    facts.roster().contacts().forEach(check::api);
    check.waysByTarget().forEach(check::ways);
    facts.examinations().forEach(check::http);
    return new CheckReport("ports", check.measured(), check.findings);
  }

  private String measured() {
    List<WayExamination> ways =
        facts.told().stream().flatMap(each -> each.getWaysList().stream()).toList();
    long open =
        ways.stream()
            .filter(way -> way.getApiFailure().isEmpty() && way.getRaftFailure().isEmpty())
            .count();
    long there = roster.contacts().stream().filter(contact -> !contact.isAbsent()).count();
    return "%d of %d API addresses reachable from here".formatted(there, roster.contacts().size()) + (ways.isEmpty() ? "" : ", %d of %d links between coordinators".formatted(open, ways.size()));
  }

  private void api(ContactResult contact) {
    Optional<Coordinator> owner = roster.advertiser(contact.address());
    if (contact.isAbsent() && owner.map(facts::runs).orElse(roster.status().isEmpty())) {
      findings.add(
          Finding.warning(
              "api-unreachable",
              roster.about(contact),
              "%s is unreachable from this machine (%s)%s".formatted(roster.who(contact), contact.why(), owner.isPresent() ? ", although it is running" : ""),
              advice(contact)));
    } else if (owner.isPresent()
        && contact.hello().isPresent()
        && (roster.isForeign(contact) || !contact.id().equals(owner.get().getId()))) {
      findings.add(
          Finding.warning(
              "address-taken",
              owner.get().getId(),
              "%s is the address of %s, but the response came from %s%s".formatted(contact.address(), owner.get().getId(), contact.id(), roster.isForeign(contact) ? " of another cluster" : ""),
              "check where the host name or forwarded port points; each coordinator needs its own address"));
    }
  }

  private static String advice(ContactResult contact) {
    if (contact.met(ContactFailure.Kind.UNKNOWN_HOST)) {
      return "check the spelling of the host name, and that this machine can resolve it";
    }
    if (contact.met(ContactFailure.Kind.UNKNOWN_CALL)) {
      return "use the API port (7000 by default), not the HTTP or Raft port";
    }
    return contact.met(ContactFailure.Kind.SILENT)
        ? "open the port in the firewall, and check that the process is not stalled"
        : "check that the coordinator is running and listens on this address (api.bind), and open the port in the firewall";
  }

  /**
   * Returns the links between coordinators, keyed by target id and then by source id.
   */
  private Map<String, Map<String, WayExamination>> waysByTarget() {
    Map<String, Map<String, WayExamination>> ways = new TreeMap<>();
    for (ExamineResponse from : facts.told()) {
      for (WayExamination way : from.getWaysList()) {
        ways.computeIfAbsent(way.getCoordinatorId(), any -> new TreeMap<>())
            .put(from.getCoordinatorId(), way);
      }
    }
    return ways;
  }

  private void ways(String to, Map<String, WayExamination> ways) {
    Optional<Coordinator> target = roster.coordinator(to);
    if (!target.map(facts::runs).orElse(roster.status().isEmpty())) {
      return;
    }
    failures(to, "API", ways, WayExamination::getApiAddress, WayExamination::getApiFailure)
        .map(
            text ->
                Finding.warning(
                    "peer-unreachable",
                    to,
                    text,
                    "check that it is running, open the port to the other coordinators, and with TLS use the same CA for all; snapshots and new coordinators need this port"))
        .ifPresent(findings::add);
    // A starting coordinator opens its Raft port last, so skip the check until it has started.
    if (target
        .flatMap(each -> roster.contact(each.getApiAddress()))
        .filter(contact -> !contact.met(ContactFailure.Kind.STARTING))
        .isPresent()) {
      failures(to, "Raft", ways, WayExamination::getRaftAddress, WayExamination::getRaftFailure)
          .map(
              text ->
                  Finding.warning(
                      "raft-unreachable",
                      to,
                      text,
                      "open the port to the other coordinators, and check that " + to + " listens on it (raft.bind)"))
          .ifPresent(findings::add);
    }
  }

  private static Optional<String> failures(
      String to,
      String port,
      Map<String, WayExamination> ways,
      Function<WayExamination, String> address,
      Function<WayExamination, String> failure) {
    SortedMap<String, String> failed = new TreeMap<>();
    ways.forEach(
        (from, way) -> {
          if (!failure.apply(way).isEmpty()) {
            failed.put(from, address.apply(way) + ": " + failure.apply(way));
          }
        });
    return failed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the %s port of %s is unreachable from other coordinators: %s".formatted(port, to, MeasurementFormat.byValue(failed)));
  }

  private void http(CoordinatorFacts examination) {
    if (!examination.httpFailure().isEmpty()) {
      String id = examination.id();
      findings.add(
          Finding.note(
              "http-unreachable",
              id,
              "the HTTP port of %s, %s, is unreachable from this machine (%s)".formatted(id, roster.coordinator(id).map(Coordinator::getHttpAddress).orElse(""), examination.httpFailure()),
              "open the port if probes or users need it from this machine"));
    }
  }
}
