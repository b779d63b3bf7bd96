package io.baton.health.problem;

import io.baton.health.GroupHealth;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.RolloutState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reports each rollout ID of a group that has not passed its trial. */
final class RolloutProblemRule {
  private static final String ID_KEY = "baton.rollout";

  private RolloutProblemRule() {}

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    Map<String, List<Member>> failed = new TreeMap<>();
    Map<String, List<Member>> pending = new TreeMap<>();
    for (Member member : group.members()) {
      String id = member.getMetadataOrDefault(ID_KEY, "");
      if (member.getRollout() == RolloutState.ROLLOUT_STATE_FAILED
          || member.getObstacle() == Obstacle.OBSTACLE_ROLLOUT_FAILED) {
        failed.computeIfAbsent(id, any -> new ArrayList<>()).add(member);
      } else if (member.getRollout() == RolloutState.ROLLOUT_STATE_PENDING) {
        pending.computeIfAbsent(id, any -> new ArrayList<>()).add(member);
      }
    }
    failed.forEach((id, members) -> found.accept(failed(group, id, members)));
    pending.forEach((id, members) -> found.accept(pending(group, id, members)));
  }

  private static Problem failed(GroupFacts group, String id, List<Member> members) {
    Member first = members.get(0);

    return group.problem(
        ProblemCode.ROLLOUT_FAILED,
        id,
        describe(group, id, members) + " has failed its trial",
        new Remedy(
            "roll back; or fix the cause, and repeat the trial",
            group.command("switchover") + " --to " + first.getId()));
  }

  private static Problem pending(GroupFacts group, String id, List<Member> members) {
    return group.problem(
        ProblemCode.ROLLOUT_PENDING,
        id,
        describe(group, id, members) + " has not passed its trial yet",
        new Remedy("wait; if the trial does not begin", group.command("explain")));
  }

  private static String describe(GroupFacts group, String id, List<Member> members) {
    return "rollout %s of %s (%s)"
        .formatted(
            id, group.name(), GroupHealth.names(members.stream().map(Member::getId).toList()));
  }
}
