package io.baton.health.problem;

import io.baton.health.CoordinatorFault;
import io.baton.proto.v1.Coordinator;
import java.util.List;

/**
 * Counts the voting coordinators that are up.
 *
 * @param up the number of voters that responded to the caller or had recent contact with the
 *     leader, except for those that are known not to keep up with the log
 * @param voters the total number of voters
 */
public record Quorum(int up, int voters) {

  private static final long RECENT_MILLIS = 3_000;

  public static Quorum of(ProblemFacts facts) {
    List<Coordinator> voters =
        facts.status().getCoordinatorsList().stream().filter(Coordinator::getVoter).toList();
    long up = voters.stream().filter(voter -> isUp(facts, voter)).count();
    return new Quorum((int) up, voters.size());
  }

  static boolean isUp(ProblemFacts facts, Coordinator voter) {
    return (!isUnreachable(facts, voter) || hasLeaderContact(voter))
        && !CoordinatorFault.excludesFromQuorum(voter);
  }

  /** Returns whether the caller has tried to contact the coordinator, and failed. */
  static boolean isUnreachable(ProblemFacts facts, Coordinator coordinator) {
    return facts.unreachable().filter(ids -> ids.containsKey(coordinator.getId())).isPresent();
  }

  static boolean hasLeaderContact(Coordinator coordinator) {
    return switch (coordinator.getRaftRole()) {
      case "LEADER" -> true;
      case "FOLLOWER", "LISTENER", "CANDIDATE" ->
          coordinator.getLastContactMillis() > 0
              && coordinator.getLastContactMillis() < RECENT_MILLIS;
      default -> false;
    };
  }

  public int majority() {
    return voters / 2 + 1;
  }
}
