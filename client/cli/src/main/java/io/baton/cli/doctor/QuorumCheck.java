package io.baton.cli.doctor;

import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import java.util.ArrayList;
import java.util.List;

/** Whether enough coordinators run, and follow one leader. */
final class QuorumCheck {
  /** Some seconds of a busy cluster's log. */
  private static final long BEHIND_ENTRIES = 5_000;

  private final ClusterFacts facts;
  private final List<Coordinator> voters;
  private final long running;
  private final List<Finding> findings = new ArrayList<>();

  private QuorumCheck(ClusterFacts facts) {
    this.facts = facts;
    this.voters = facts.roster().coordinators().stream().filter(Coordinator::getVoter).toList();
    this.running = voters.stream().filter(facts::runs).count();
  }

  static CheckReport of(ClusterFacts facts) {
    QuorumCheck check = new QuorumCheck(facts);
    check.leader();
    facts.roster().contacts().forEach(check::serving);
    facts.roster().coordinators().forEach(check::following);
    check.number();
    return new CheckReport("coordinators", check.measured(), check.findings);
  }

  private String measured() {
    return voters.isEmpty()
        ? ""
        : "%d of %d run, %s"
            .formatted(
                running,
                voters.size(),
                facts
                    .confirmed()
                    .map(status -> status.getLeaderId() + " leads")
                    .orElse("no leader answers"));
  }

  private int majority() {
    return voters.size() / 2 + 1;
  }

  private void leader() {
    ClusterRoster roster = facts.roster();
    if (facts.confirmed().isPresent()
        || roster.contacts().stream().allMatch(contact -> contact.status().isEmpty())) {
      return;
    }
    String named = roster.status().map(GetStatusResponse::getLeaderId).orElse("");
    if (!voters.isEmpty() && running < majority()) {
      findings.add(
          Finding.down(
              "no-quorum",
              "",
              "%d of %d coordinators run, and it takes %d to decide anything or renew a lease"
                  .formatted(running, voters.size(), majority()),
              "start the others again; if their disks are lost for good: baton recover --help"));
    } else if (!named.isEmpty() && !roster.answers(named)) {
      findings.add(
          Finding.down(
              "leader-unreachable",
              named,
              named + " leads, but does not answer this machine: nothing can be changed from here",
              "mend what the other findings say of " + named));
    } else {
      findings.add(
          Finding.down(
              "no-leader",
              "",
              "coordinators answer, but no leader has a majority behind it",
              "mend what is found of ports, certificates and disks; else look at their logs"));
    }
  }

  private void serving(ContactResult contact) {
    ClusterRoster roster = facts.roster();
    if (contact.met(ContactFailure.Kind.STARTING)) {
      findings.add(
          new Finding(
              "coordinator-starting",
              roster.status().isEmpty() ? Finding.Severity.DOWN : Finding.Severity.WARNING,
              roster.about(contact),
              roster.who(contact) + " is starting, and does not serve yet",
              "if it stays so, its log says for whom it waits: a first start needs all"
                  + " coordinators, and a later one needs baton coordinator add"));
    } else if (contact.met(ContactFailure.Kind.BUSY)
        || (contact.hello().isPresent()
            && contact.obstacle().filter(ContactFailure::isAbsence).isPresent())) {
      findings.add(
          Finding.warning(
              "coordinator-busy",
              roster.about(contact),
              roster.who(contact) + " does not tell its status (" + contact.why() + ")",
              "look at its log, at the load of its machine, and at its limits"));
    }
  }

  private void following(Coordinator coordinator) {
    String id = coordinator.getId();
    if (!facts.runs(coordinator)) {
      findings.add(down(coordinator));
    } else if (facts.confirmed().isEmpty()) {
      return;
    } else if (coordinator.getRaftRole().equals("UNREACHABLE")) {
      findings.add(
          Finding.warning(
              "coordinator-unheard",
              id,
              "%s runs, but its leader has not heard it for %s"
                  .formatted(id, TimeFormats.span(coordinator.getLastContactMillis())),
              "open the way to its Raft port %s; look at its log"
                  .formatted(coordinator.getRaftAddress())));
    } else if (!coordinator.getVoter()) {
      findings.add(
          Finding.warning(
              "coordinator-without-vote",
              id,
              id + " has no vote: it is being added or removed, or that broke off",
              "repeat baton coordinator add, or baton coordinator remove " + id));
    } else if (behind(coordinator) > BEHIND_ENTRIES) {
      findings.add(
          Finding.warning(
              "coordinator-behind",
              id,
              id + " is " + behind(coordinator) + " entries of the log behind its leader",
              "stop no other before it has caught up; if it does not, look at its disk and log"));
    }
  }

  private long behind(Coordinator coordinator) {
    return voters.stream().mapToLong(Coordinator::getMatchIndex).max().orElse(0)
        - coordinator.getMatchIndex();
  }

  private Finding down(Coordinator coordinator) {
    String id = coordinator.getId();
    String why =
        facts
            .roster()
            .contact(coordinator.getApiAddress())
            .map(contact -> contact.hello().isPresent() ? "another does" : contact.why())
            .orElse("not asked");
    return Finding.warning(
        "coordinator-down",
        id,
        "%s does not answer at %s (%s), and no other hears it%s"
            .formatted(
                id,
                coordinator.getApiAddress(),
                why,
                running == majority() ? "; the loss of one more stops all decisions" : ""),
        "start it again; if its disk is lost: baton coordinator replace " + id + " NEW");
  }

  private void number() {
    if (!voters.isEmpty() && voters.size() % 2 == 0) {
      findings.add(
          Finding.warning(
              "even-number",
              "",
              "%d coordinators vote: they survive the loss of %s, as %d would"
                  .formatted(
                      voters.size(),
                      voters.size() == 2 ? "none" : voters.size() - majority(),
                      voters.size() - 1),
              "baton coordinator add another"
                  + (voters.size() == 2 ? "" : ", or baton coordinator remove one")));
    }
  }
}
