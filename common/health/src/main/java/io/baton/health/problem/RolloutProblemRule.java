package io.baton.health.problem;

import io.baton.health.GroupHealth;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.RolloutState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reports each rollout ID of a group that has not passed its trial, or has no standby. */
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
    differs(group).ifPresent(found);
  }

  /** IDs have no order, so a member from an old image passes its trial like any other. */
  private static Optional<Problem> differs(GroupFacts group) {
    Set<String> active = ids(group, member -> member.getEpoch() != 0);
    Set<String> standby = ids(group, RolloutProblemRule::isStandby);
    if (active.isEmpty() || standby.isEmpty() || !Collections.disjoint(active, standby)) {
      return Optional.empty();
    }
    return Optional.of(
        group.problem(
            ProblemCode.ROLLOUT_DIFFERS,
            "",
            "%s is active with the rollout ID %s, but its standbys have %s"
                .formatted(group.name(), names(active), names(standby)),
            new Remedy(
                "finish the rollout, or stop the members that have the wrong release",
                group.command("members"))));
  }

  /** A pending or failed ID is a problem of its own. */
  private static boolean isStandby(Member member) {
    return member.getEpoch() == 0
        && member.getRollout() != RolloutState.ROLLOUT_STATE_PENDING
        && member.getRollout() != RolloutState.ROLLOUT_STATE_FAILED
        && member.getObstacle() != Obstacle.OBSTACLE_ROLE_NOT_REQUESTED
        && member.getReadiness() != Readiness.READINESS_SYNCING;
  }

  private static Set<String> ids(GroupFacts group, Predicate<Member> which) {
    return group.members().stream()
        .filter(which)
        .map(member -> member.getMetadataOrDefault(ID_KEY, "(none)"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String names(Set<String> ids) {
    return ids.stream().limit(GroupHealth.MAX_NAMES).collect(Collectors.joining(", "))
        + (ids.size() > GroupHealth.MAX_NAMES ? ", ..." : "");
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
