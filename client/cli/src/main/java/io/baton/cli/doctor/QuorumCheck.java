package io.baton.cli.doctor;

import io.baton.health.CoordinatorFault;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that enough coordinators are running, and that they follow one leader. */
final class QuorumCheck {
  /**
   * The replication lag that causes a warning. It corresponds to a few seconds of a busy cluster's
   * log.
   */
  private static final long MAX_LAG_ENTRIES = 5_000;

  private final ClusterFacts facts;
  private final List<Coordinator> voters;
  private final long running;
  private final List<Finding> findings = new ArrayList<>();

  private QuorumCheck(ClusterFacts facts) {
    this.facts = facts;
    this.voters = facts.roster().coordinators().stream().filter(Coordinator::getVoter).toList();
    this.running = voters.stream().filter(facts::isRunning).count();
  }

  static CheckReport of(ClusterFacts facts) {
    QuorumCheck check = new QuorumCheck(facts);
    check.checkLeader();
    facts.roster().contacts().forEach(check::checkServing);
    facts.roster().coordinators().forEach(check::checkReplication);
    facts.roster().coordinators().forEach(check::checkState);
    check.checkVoterCount();
    return new CheckReport("coordinators", check.measured(), check.findings);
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

  private long replicating() {
    return voters.stream()
        .filter(voter -> facts.isRunning(voter) && !CoordinatorFault.excludesFromQuorum(voter))
        .count();
  }

  private int majority() {
    return voters.size() / 2 + 1;
  }

  private void checkLeader() {
    ClusterRoster roster = facts.roster();
    if (facts.confirmedStatus().isPresent()
        || roster.contacts().stream().allMatch(contact -> contact.status().isEmpty())) {
      return;
    }
    String leaderId = roster.status().map(GetStatusResponse::getLeaderId).orElse("");
    if (!voters.isEmpty() && running < majority()) {
      findings.add(
          Finding.down(
              "no-quorum",
              "",
              "%d of %d coordinators are running, but %d are needed to make decisions and renew leases"
                  .formatted(running, voters.size(), majority()),
              "restart the other coordinators; if their disks are permanently lost: baton recover"
                  + " --help"));
    } else if (!leaderId.isEmpty() && !roster.isResponding(leaderId)) {
      findings.add(
          Finding.down(
              "leader-unreachable",
              leaderId,
              leaderId
                  + " is the leader, but is unreachable from this machine: no changes can be made"
                  + " from here",
              "fix the other findings about " + leaderId));
    } else {
      findings.add(
          Finding.down(
              "no-leader",
              "",
              "coordinators respond, but no leader has a majority",
              "fix any findings about ports, certificates and disks; otherwise check the"
                  + " coordinators' logs"));
    }
  }

  private void checkServing(ContactResult contact) {
    ClusterRoster roster = facts.roster();
    if (contact.failedWith(ContactFailure.Kind.STARTING)) {
      findings.add(
          new Finding(
              "coordinator-starting",
              roster.status().isEmpty() ? Finding.Severity.DOWN : Finding.Severity.WARNING,
              roster.subjectOf(contact),
              roster.describe(contact) + " is starting, and is not serving requests yet",
              "if this persists, its log shows what it is waiting for: bootstrapping needs all"
                  + " coordinators, and joining later needs baton coordinator add"));
    } else if (contact.failedWith(ContactFailure.Kind.BUSY)
        || (contact.hello().isPresent()
            && contact.error().filter(ContactFailure::indicatesNoCoordinator).isPresent())) {
      findings.add(
          Finding.warning(
              "coordinator-busy",
              roster.subjectOf(contact),
              roster.describe(contact) + " did not return its status (" + contact.errorText() + ")",
              "check its log, the load on its machine, and its configured limits"));
    }
  }

  private void checkReplication(Coordinator coordinator) {
    String id = coordinator.getId();
    if (coordinator.getDiverged()) {
      findings.add(
          Finding.warning(
              "coordinator-diverged",
              id,
              id + " is out of service, because its state differs from the majority's",
              CoordinatorFault.DIVERGED.remedy(id)));
    } else if (!facts.isRunning(coordinator)) {
      findings.add(downFinding(coordinator));
    } else if (CoordinatorFault.of(coordinator).equals(Optional.of(CoordinatorFault.LAGGING))) {
      findings.add(behindFinding(coordinator));
    } else if (facts.confirmedStatus().isEmpty()) {
      return;
    } else if (coordinator.getRaftRole().equals("UNREACHABLE")) {
      findings.add(
          Finding.warning(
              "coordinator-unheard",
              id,
              "%s is running, but the leader has had no contact with it for %s"
                  .formatted(id, TimeFormats.span(coordinator.getLastContactMillis())),
              "check that its Raft port %s is reachable, and check its log; %s"
                  .formatted(coordinator.getRaftAddress(), lostDiskAdvice(id))));
    } else if (!coordinator.getVoter()) {
      findings.add(
          Finding.warning(
              "coordinator-without-vote",
              id,
              id
                  + " is not a voter: it is being added or removed, or that operation was"
                  + " interrupted",
              "repeat baton coordinator add, or baton coordinator remove " + id));
    } else if (lagEntries(coordinator) > MAX_LAG_ENTRIES) {
      findings.add(behindFinding(coordinator));
    }
  }

  private void checkState(Coordinator coordinator) {
    String id = coordinator.getId();
    if (coordinator.getStateMismatch() && !coordinator.getDiverged()) {
      findings.add(
          Finding.warning(
              "state-mismatch",
              id,
              id + " differs in its state from another coordinator",
              CoordinatorFault.DISPUTED.remedy(id)));
    }
  }

  private Finding behindFinding(Coordinator coordinator) {
    String id = coordinator.getId();
    return Finding.warning(
        "coordinator-behind",
        id,
        id + " is " + lagEntries(coordinator) + " log entries behind the leader",
        "do not stop another coordinator until it has caught up; "
            + CoordinatorFault.LAGGING.remedy(id));
  }

  private long lagEntries(Coordinator coordinator) {
    return voters.stream().mapToLong(Coordinator::getMatchIndex).max().orElse(0)
        - coordinator.getMatchIndex();
  }

  private Finding downFinding(Coordinator coordinator) {
    String id = coordinator.getId();
    String reason =
        facts
            .roster()
            .contact(coordinator.getApiAddress())
            .map(
                contact ->
                    contact.hello().isPresent()
                        ? "a different coordinator does"
                        : contact.errorText())
            .orElse("not contacted");
    return Finding.warning(
        "coordinator-down",
        id,
        "%s does not respond at %s (%s), and no other coordinator has contact with it%s"
            .formatted(
                id,
                coordinator.getApiAddress(),
                reason,
                replicating() == majority() ? "; one more failure would lose the quorum" : ""),
        "restart it; %s; if its machine is lost: baton coordinator replace %s NEW"
            .formatted(lostDiskAdvice(id), id));
  }

  private static String lostDiskAdvice(String id) {
    return "if its disk is lost: baton coordinator rejoin " + id;
  }

  private void checkVoterCount() {
    if (!voters.isEmpty() && voters.size() % 2 == 0) {
      findings.add(
          Finding.warning(
              "even-number",
              "",
              "there are %d voters, which tolerate the loss of %s, the same as %d voters"
                  .formatted(
                      voters.size(),
                      voters.size() == 2 ? "none" : voters.size() - majority(),
                      voters.size() - 1),
              "add a coordinator (baton coordinator add)"
                  + (voters.size() == 2 ? "" : ", or remove one (baton coordinator remove)")));
    }
  }
}
