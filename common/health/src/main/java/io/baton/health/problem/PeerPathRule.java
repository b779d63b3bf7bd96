package io.baton.health.problem;

import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.CoordinatorCondition;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reports each running coordinator that another one cannot reach. */
final class PeerPathRule {
  private PeerPathRule() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    for (Coordinator target : facts.status().getCoordinatorsList()) {
      String id = target.getId();
      String withoutRaft =
          reporters(facts, each -> each.getUnreachableRaftPortsList().contains(id));
      if (!withoutRaft.isEmpty()) {
        found.accept(
            Problem.of(
                ProblemCode.PEER_UNREACHABLE,
                id,
                "%s cannot reach the Raft port of %s, which the next election may need"
                    .formatted(withoutRaft, id),
                Remedy.advice(
                    "open the port %s to the other coordinators before you stop the leader"
                        .formatted(target.getRaftAddress()))));
      }
      String withoutApi = reporters(facts, each -> each.getUnreachableApiPortsList().contains(id));
      if (!withoutApi.isEmpty()) {
        found.accept(
            Problem.of(
                ProblemCode.PEER_UNREACHABLE,
                id,
                "%s cannot reach the API port of %s, which snapshots need"
                    .formatted(withoutApi, id),
                Remedy.advice(
                    "open the port %s to the other coordinators"
                        .formatted(target.getApiAddress()))));
      }
    }
  }

  private static String reporters(ProblemFacts facts, Predicate<CoordinatorCondition> reports) {
    return facts.status().getConditionsList().stream()
        .filter(reports)
        .map(CoordinatorCondition::getCoordinatorId)
        .collect(Collectors.joining(" and "));
  }
}
