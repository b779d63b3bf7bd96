package io.baton.cli.doctor;

import io.baton.health.AmountText;
import io.baton.health.problem.Area;
import io.baton.health.problem.LinkRules;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Remedy;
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
 * Checks that the ports of running coordinators are reachable from this machine and from the other
 * coordinators. A coordinator that is down is reported once by {@link QuorumCheck}, rather than
 * here for each port.
 */
final class PortCheck {
  private final ClusterFacts facts;
  private final ClusterRoster roster;
  private final List<Problem> findings = new ArrayList<>();

  private PortCheck(ClusterFacts facts) {
    this.facts = facts;
    this.roster = facts.roster();
  }

  static CheckReport of(ClusterFacts facts) {
    PortCheck check = new PortCheck(facts);
    boolean direct = !facts.usesSharedAddress();
    if (direct) {
      facts.roster().contacts().forEach(check::checkApiPort);
    }
    check.linksByTarget().forEach(check::links);
    if (direct) {
      facts.examinations().forEach(check::checkHttpPort);
    }
    return new CheckReport(Area.PORTS, check.measured(), check.findings);
  }

  private String measured() {
    List<WayExamination> links =
        facts.examineResponses().stream().flatMap(each -> each.getWaysList().stream()).toList();
    long open =
        links.stream()
            .filter(link -> link.getApiFailure().isEmpty() && link.getRaftFailure().isEmpty())
            .count();
    long reachable = roster.contacts().stream().filter(contact -> !contact.isAbsent()).count();
    return "%d of %d API addresses reachable from here"
            .formatted(reachable, roster.contacts().size())
        + (links.isEmpty()
            ? ""
            : ", %d of %d links between coordinators".formatted(open, links.size()));
  }

  private void checkApiPort(ContactResult contact) {
    Optional<Coordinator> owner = roster.coordinatorAt(contact.address());
    if (contact.isAbsent() && owner.map(facts::isRunning).orElse(roster.status().isEmpty())) {
      findings.add(
          Problem.of(
              ProblemCode.API_UNREACHABLE,
              roster.subjectOf(contact),
              "%s is unreachable from this machine (%s)%s"
                  .formatted(
                      roster.describe(contact),
                      contact.errorText(),
                      owner.isPresent() ? ", although it is running" : ""),
              Remedy.advice(advice(contact))));
    } else if (owner.isPresent()
        && contact.hello().isPresent()
        && (roster.isForeign(contact) || !contact.id().equals(owner.get().getId()))) {
      findings.add(
          LinkRules.addressTaken(
              owner.get(),
              contact.id() + (roster.isForeign(contact) ? " of another cluster" : "")));
    }
  }

  private static String advice(ContactResult contact) {
    if (contact.failedWith(ContactFailure.Kind.UNKNOWN_HOST)) {
      return "check the spelling of the host name, and that this machine can resolve it";
    }
    if (contact.failedWith(ContactFailure.Kind.UNKNOWN_CALL)) {
      return "use the API port (7000 by default), not the HTTP or Raft port";
    }
    return contact.failedWith(ContactFailure.Kind.SILENT)
        ? "open the port in the firewall, and check that the process is not stalled"
        : "check that the coordinator is running and listens on this address (api.bind), and open"
            + " the port in the firewall";
  }

  /** Returns the links between coordinators, keyed by target id and then by source id. */
  private Map<String, Map<String, WayExamination>> linksByTarget() {
    Map<String, Map<String, WayExamination>> links = new TreeMap<>();
    for (ExamineResponse from : facts.examineResponses()) {
      for (WayExamination link : from.getWaysList()) {
        links
            .computeIfAbsent(link.getCoordinatorId(), any -> new TreeMap<>())
            .put(from.getCoordinatorId(), link);
      }
    }
    return links;
  }

  private void links(String to, Map<String, WayExamination> links) {
    Optional<Coordinator> target = roster.coordinator(to);
    if (!target.map(facts::isRunning).orElse(roster.status().isEmpty())) {
      return;
    }
    failures(to, "API", links, WayExamination::getApiAddress, WayExamination::getApiFailure)
        .map(text ->
            Problem.of(
                ProblemCode.PEER_UNREACHABLE,
                to,
                text,
                Remedy.advice(
                    "check that it is running, open the port to the other coordinators, and with"
                        + " TLS use the same CA for all; snapshots need this port")))
        .ifPresent(findings::add);
    // A starting coordinator opens its Raft port last, so skip the check until it has started.
    if (target
        .flatMap(each -> roster.contact(each.getApiAddress()))
        .filter(contact -> !contact.failedWith(ContactFailure.Kind.STARTING))
        .isPresent()) {
      failures(to, "Raft", links, WayExamination::getRaftAddress, WayExamination::getRaftFailure)
          .map(text ->
              Problem.of(
                  ProblemCode.PEER_UNREACHABLE,
                  to,
                  text,
                  Remedy.advice(
                      "open the port to the other coordinators, and check that "
                          + to
                          + " listens on it (raft.bind)")))
          .ifPresent(findings::add);
    }
  }

  private static Optional<String> failures(
      String to,
      String port,
      Map<String, WayExamination> links,
      Function<WayExamination, String> address,
      Function<WayExamination, String> failure) {
    SortedMap<String, String> failed = new TreeMap<>();
    links.forEach((from, link) -> {
      if (!failure.apply(link).isEmpty()) {
        failed.put(from, address.apply(link) + ": " + failure.apply(link));
      }
    });
    return failed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the %s port of %s is unreachable from other coordinators: %s"
                .formatted(port, to, AmountText.byValue(failed)));
  }

  private void checkHttpPort(CoordinatorFacts examination) {
    if (!examination.httpFailure().isEmpty()) {
      String id = examination.id();
      findings.add(
          Problem.of(
              ProblemCode.HTTP_UNREACHABLE,
              id,
              "the HTTP port of %s, %s, is unreachable from this machine (%s)"
                  .formatted(
                      id,
                      roster.coordinator(id).map(Coordinator::getHttpAddress).orElse(""),
                      examination.httpFailure()),
              Remedy.advice("open the port if probes or users need it from this machine")));
    }
  }
}
