package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Remedy;
import io.baton.health.problem.Severity;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import java.util.ArrayList;
import java.util.List;

/** Checks that the coordinators serve this machine. */
final class QuorumCheck {

  private final ClusterFacts facts;
  private final List<Coordinator> voters;
  private final long running;
  private final List<Problem> findings = new ArrayList<>();

  private QuorumCheck(ClusterFacts facts) {
    this.facts = facts;
    this.voters = facts.roster().coordinators().stream().filter(Coordinator::getVoter).toList();
    this.running = voters.stream().filter(facts::isRunning).count();
  }

  static CheckReport of(ClusterFacts facts) {
    QuorumCheck check = new QuorumCheck(facts);
    check.checkLeader();
    facts.roster().contacts().forEach(check::checkServing);
    facts.examinations().forEach(check::checkExamined);
    return new CheckReport(Area.COORDINATORS, check.measured(), check.findings);
  }

  private String measured() {
    return voters.isEmpty()
        ? ""
        : "%d of %d running, %s"
            .formatted(
                running,
                voters.size(),
                facts
                    .confirmedStatus()
                    .map(status -> "leader " + status.getLeaderId())
                    .orElse("no leader responds"));
  }

  private void checkLeader() {
    ClusterRoster roster = facts.roster();
    // The problems that every display shows include the loss of the quorum.
    if (facts.confirmedStatus().isPresent()
        || (!voters.isEmpty() && running <= voters.size() / 2)
        || roster.contacts().stream().allMatch(contact -> contact.status().isEmpty())) {
      return;
    }
    String leaderId = roster.status().map(GetStatusResponse::getLeaderId).orElse("");
    if (!leaderId.isEmpty() && !roster.isResponding(leaderId)) {
      findings.add(
          Problem.of(
              ProblemCode.LEADER_UNREACHABLE,
              leaderId,
              leaderId
                  + " is the leader, but is unreachable from this machine: no changes can be made"
                  + " from here",
              Remedy.advice("fix the other findings about " + leaderId)));
    } else {
      findings.add(
          Problem.of(
              ProblemCode.NO_LEADER,
              "",
              "coordinators respond, but no leader has a majority",
              Remedy.advice(
                  "fix any findings about ports, certificates and disks; otherwise check the"
                      + " coordinators' logs")));
    }
  }

  private void checkServing(ContactResult contact) {
    ClusterRoster roster = facts.roster();
    if (contact.failedWith(ContactFailure.Kind.STARTING)) {
      findings.add(
          Problem.of(
                  ProblemCode.COORDINATOR_STARTING,
                  roster.subjectOf(contact),
                  roster.describe(contact) + " is starting, and is not serving requests yet",
                  Remedy.advice(
                      "if this persists, its log shows what it is waiting for: a new cluster needs all"
                          + " coordinators and baton cluster bootstrap, lost data needs baton"
                          + " snapshot restore, and joining later needs baton coordinator add"))
              .withSeverity(roster.status().isEmpty() ? Severity.DOWN : Severity.WARNING));
    } else if (contact.failedWith(ContactFailure.Kind.BUSY)
        || (contact.hello().isPresent()
            && contact.error().filter(ContactFailure::indicatesNoCoordinator).isPresent())) {
      findings.add(
          Problem.of(
              ProblemCode.COORDINATOR_BUSY,
              roster.subjectOf(contact),
              roster.describe(contact) + " did not return its status (" + contact.errorText() + ")",
              Remedy.advice("check its log, the load on its machine, and its configured limits")));
    }
  }

  private void checkExamined(CoordinatorFacts examination) {
    String id = examination.id();
    String consequence = ": its disk, certificate and links to other coordinators were not checked";
    examination
        .error()
        .map(failure ->
            Problem.of(
                ProblemCode.COORDINATOR_BUSY,
                id,
                id + " could not be examined (" + failure.text() + ")" + consequence,
                Remedy.advice("increase the timeout (--timeout 30s), and check its log")))
        .ifPresent(findings::add);
  }
}
