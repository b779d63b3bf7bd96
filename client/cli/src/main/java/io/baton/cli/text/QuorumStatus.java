package io.baton.cli.text;

import io.baton.health.CoordinatorFault;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.GetStatusResponse;
import java.util.List;
import java.util.Set;

/**
 * Counts the voting coordinators that are up.
 *
 * @param up the number of voters that responded to this client or had recent contact with the
 *     leader, except for those that are known not to keep up with the log
 * @param voters the total number of voters
 */
record QuorumStatus(int up, int voters) {
  private static final long RECENT_MILLIS = 3_000;

  static QuorumStatus of(GetStatusResponse status, Set<String> responding) {
    List<Coordinator> voters =
        status.getCoordinatorsList().stream().filter(Coordinator::getVoter).toList();
    long up =
        voters.stream()
            .filter(c -> isUp(c, responding) && !CoordinatorFault.excludesFromQuorum(c))
            .count();
    return new QuorumStatus((int) up, voters.size());
  }

  static boolean isUp(Coordinator coordinator, Set<String> responding) {
    return responding.contains(coordinator.getApiAddress()) || hasLeaderContact(coordinator);
  }

  private static boolean hasLeaderContact(Coordinator coordinator) {
    return switch (coordinator.getRaftRole()) {
      case "LEADER" -> true;
      case "FOLLOWER", "LISTENER", "CANDIDATE" ->
          coordinator.getLastContactMillis() > 0
              && coordinator.getLastContactMillis() < RECENT_MILLIS;
      default -> false;
    };
  }

  boolean hasQuorum() {
    return up >= majority();
  }

  int majority() {
    return voters / 2 + 1;
  }
}
