package io.baton.health.problem;

import io.baton.health.TimeText;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The problems of the coordinators' membership, leader and replication. */
final class CoordinatorRules {

  /** A few seconds of a busy cluster's log. */
  private static final long MAX_LAG_ENTRIES = 5_000;

  private CoordinatorRules() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    Quorum quorum = Quorum.of(facts);
    for (Coordinator coordinator : facts.status().getCoordinatorsList()) {
      boolean critical =
          quorum.up() == quorum.majority()
              && coordinator.getVoter()
              && !Quorum.isUp(facts, coordinator);
      String risk = critical ? "; one more coordinator failure would lose the quorum" : "";
      Stream.of(checkContact(facts, coordinator), checkState(coordinator))
          .flatMap(Optional::stream)
          .forEach(each ->
              found.accept(
                  Problem.of(each.code(), each.subject(), each.text() + risk, each.remedy())));
    }
    checkQuorum(quorum).or(() -> checkWriters(facts, quorum)).ifPresent(found);
    if (facts.isLeaderless()) {
      found.accept(noLeader(facts.status()));
    }
  }

  private static Optional<Problem> checkContact(ProblemFacts facts, Coordinator coordinator) {
    String id = coordinator.getId();
    long lagEntries = lagEntries(facts.status(), coordinator);
    if (coordinator.getDiverged()) {
      return Optional.empty();
    } else if (Quorum.isUnreachable(facts, coordinator) && !Quorum.hasLeaderContact(coordinator)) {
      return Optional.of(down(id, unresponsive(facts, coordinator)));
    } else if (coordinator.getRaftRole().equals("UNREACHABLE")) {
      String text = id + " is not responding to the leader";
      return Optional.of(
          facts.unreachable().isPresent() ? unheard(coordinator, text) : down(id, text));
    } else if (coordinator.getLagging() || lagEntries > MAX_LAG_ENTRIES) {
      return Optional.of(behind(id, lagEntries));
    } else if (!coordinator.getVoter() && !facts.isLeaderless()) {
      return Optional.of(withoutVote(id));
    } else if (Quorum.isUnreachable(facts, coordinator)) {
      return Optional.of(
          Problem.of(
              ProblemCode.API_UNREACHABLE,
              id,
              unresponsive(facts, coordinator) + ", but the leader has contact with it",
              Remedy.advice("fix that error, or check the network path from this machine")));
    }
    return Optional.empty();
  }

  private static String unresponsive(ProblemFacts facts, Coordinator coordinator) {
    String error = facts.unreachable().orElse(Map.of()).getOrDefault(coordinator.getId(), "");
    return coordinator.getId()
        + " does not respond at "
        + coordinator.getApiAddress()
        + (error.isEmpty() ? "" : " (" + error + ")");
  }

  /** Only the leader knows how far the others are. A new voter has no known position at first. */
  private static long lagEntries(GetStatusResponse status, Coordinator coordinator) {
    if (!coordinator.getRaftRole().equals("FOLLOWER") || coordinator.getMatchIndex() == 0) {
      return 0;
    }
    return status.getCoordinatorsList().stream()
        .filter(each -> each.getRaftRole().equals("LEADER"))
        .mapToLong(leader -> Math.max(0, leader.getMatchIndex() - coordinator.getMatchIndex()))
        .findFirst()
        .orElse(0);
  }

  private static Problem down(String id, String text) {
    return Problem.of(
        ProblemCode.COORDINATOR_DOWN,
        id,
        text,
        rejoin(
            "restart it, unless it is starting; if its disk is lost, start it with an empty data directory",
            id));
  }

  private static Problem unheard(Coordinator coordinator, String text) {
    return Problem.of(
        ProblemCode.COORDINATOR_DOWN,
        coordinator.getId(),
        text,
        new Remedy(
            ("check its log, and that its Raft port " + coordinator.getRaftAddress()).strip()
                + " is reachable; if its disk is lost",
            "baton coordinator rejoin " + coordinator.getId()));
  }

  private static Problem behind(String id, long entries) {
    return Problem.of(
        ProblemCode.COORDINATOR_BEHIND,
        id,
        id
            + " responds, but has not caught up with the leader's log"
            + (entries == 0 ? "" : ": it is " + entries + " log entries behind"),
        rejoin(
            "do not stop another coordinator, and check its disk and its log; if it stays behind,"
                + " move the contents of its data directory elsewhere, restart it",
            id));
  }

  private static Problem withoutVote(String id) {
    return Problem.of(
        ProblemCode.COORDINATOR_WITHOUT_VOTE,
        id,
        id + " is not a voter: it is being added or removed, or that operation was interrupted",
        new Remedy("repeat baton coordinator add, or", "baton coordinator remove " + id));
  }

  private static Optional<Problem> checkState(Coordinator coordinator) {
    String id = coordinator.getId();
    if (coordinator.getForked()) {
      return Optional.of(
          Problem.of(
              ProblemCode.COORDINATOR_DIVERGED,
              id,
              id
                  + " is out of service, because it has changes that the other coordinators have lost",
              new Remedy(
                  "keep its data directory, stop all coordinators, and run on its machine",
                  "baton recover --dry-run")));
    } else if (coordinator.getDiverged()) {
      return Optional.of(
          Problem.of(
              ProblemCode.COORDINATOR_DIVERGED,
              id,
              id + " is out of service, because its state differs from the majority's",
              rejoin("move the contents of its data directory elsewhere, restart it", id)));
    }
    return coordinator.getStateMismatch()
        ? Optional.of(
            Problem.of(
                ProblemCode.STATE_MISMATCH,
                id,
                id
                    + " differs in its state from another coordinator, and no majority shows which"
                    + " one is wrong",
                Remedy.advice(
                    "run all coordinators with the same version, so that a majority can decide")))
        : Optional.empty();
  }

  private static Remedy rejoin(String advice, String id) {
    return new Remedy(advice + ", then", "baton coordinator rejoin " + id);
  }

  private static Optional<Problem> checkQuorum(Quorum quorum) {
    if (quorum.voters() > 0 && quorum.up() < quorum.majority()) {
      return Optional.of(
          Problem.of(
              ProblemCode.NO_QUORUM,
              "",
              "no quorum: %d of %d coordinators are running, but %d are needed to make decisions and renew leases"
                  .formatted(quorum.up(), quorum.voters(), quorum.majority()),
              new Remedy(
                  "restart the other coordinators; if their disks are permanently lost",
                  "baton recover --help")));
    }
    return Optional.empty();
  }

  /** A coordinator with a stalled disk responds, but does not help to commit a decision. */
  private static Optional<Problem> checkWriters(ProblemFacts facts, Quorum quorum) {
    List<String> stalled =
        facts.status().getCoordinatorsList().stream()
            .filter(each -> each.getVoter() && Quorum.isUp(facts, each))
            .map(Coordinator::getId)
            .filter(id -> hasStalledDisk(facts, id))
            .toList();
    int writers = quorum.up() - stalled.size();
    if (stalled.isEmpty() || writers >= quorum.majority()) {
      return Optional.empty();
    }
    return Optional.of(
        Problem.of(
            ProblemCode.CANNOT_DECIDE,
            "",
            "no failover can happen: %d of %d coordinators can write, but %d are needed; the disk is stalled on %s"
                .formatted(writers, quorum.voters(), quorum.majority(), String.join(", ", stalled)),
            Remedy.advice(
                "repair the disks; do not restart a majority of the coordinators, which ends all extensions")));
  }

  private static boolean hasStalledDisk(ProblemFacts facts, String id) {
    return facts.currentReports().stream()
        .anyMatch(
            each -> each.getCoordinatorId().equals(id) && each.getDisk().getStalledMillis() > 0);
  }

  private static Problem noLeader(GetStatusResponse status) {
    long since = status.getKnownAtMillis();
    return Problem.of(
            ProblemCode.NO_LEADER,
            "",
            status.getAnsweredBy()
                + " has no leader: the active members are unknown"
                + (since == 0 ? "" : " since " + TimeText.instant(since)),
            new Remedy(
                "make sure that a majority of the coordinators are running and can reach each"
                    + " other; to find the cause",
                "baton doctor"))
        .since(since);
  }
}
