package io.baton.health.problem;

import io.baton.proto.v1.BrokenPath;
import io.baton.proto.v1.Coordinator;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reports each running coordinator that some members cannot reach. */
final class BrokenPathRule {
  private static final int MAX_NAMED = 3;

  private BrokenPathRule() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    for (Coordinator coordinator : facts.status().getCoordinatorsList()) {
      List<String> members = new ArrayList<>();
      for (BrokenPath path : facts.status().getBrokenPathsList()) {
        if (path.getCoordinatorId().equals(coordinator.getId())) {
          members.add(path.getMember() + " of " + path.getGroup());
        }
      }
      if (!members.isEmpty()) {
        String named = String.join(", ", members.subList(0, Math.min(MAX_NAMED, members.size())));
        found.accept(
            Problem.of(
                ProblemCode.PATH_BROKEN,
                coordinator.getId(),
                "%s%s cannot reach %s at %s, although it is running"
                    .formatted(
                        named,
                        members.size() > MAX_NAMED ? " and others" : "",
                        coordinator.getId(),
                        coordinator.getApiAddress()),
                Remedy.advice(
                    "check the firewall, the route and DNS with baton doctor on a member's machine")));
      }
    }
  }
}
