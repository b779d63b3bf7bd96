package io.baton.coordinator.state;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.policy.GroupRules;
import io.baton.coordinator.state.policy.StartAllowance;
import io.baton.coordinator.state.policy.TakeoverRules;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.DetailCodes;
import io.baton.files.internal.fitness.Fitness;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The commands of a transcript that concern a member's health.
 *
 * <pre>
 * > conditions A G CHECK/FAILING,WORK/CRASHED [text=T] [restarts=1] [start=45000]
 * > conditions A G NONE
 * > ready A G UNHEALTHY [detail=T]   the conditions that this readiness stands for
 * > ready A G UNHEALTHY old=1        no conditions, as from an agent of 0.6.0
 * </pre>
 *
 * <p>In a text, {@code :_} stands for a colon and a space.
 */
final class HealthWords {
  private HealthWords() {}

  static AgentCommand.SetReadiness report(
      ScenarioWords words, ClusterState state, long session, String group, long joinRevision) {
    String detail = words.option("detail", words.option("text", "")).replace(":_", ": ");
    MemberReadiness readiness;
    List<Condition> conditions;
    if (words.verb().equals("ready")) {
      readiness = MemberReadiness.valueOf(words.word(3));
      conditions =
          DetailCodes.conditionsOf(
              readiness == MemberReadiness.READY, readiness == MemberReadiness.UNHEALTHY, detail);
    } else {
      conditions = parse(words.word(3), detail);
      readiness = readinessOf(Fitness.of(conditions));
      detail = DetailCodes.detailOf(conditions);
    }
    Evidence evidence =
        new Evidence(
            conditions, (int) words.option("restarts", 0), "exit-1", words.option("start", 0));
    boolean typed = state.cluster().has(ReplayRule.TRACK_RECORDS) && words.option("old", 0) == 0;
    return new AgentCommand.SetReadiness(
        session, group, joinRevision, readiness, detail, typed ? evidence : null);
  }

  private static List<Condition> parse(String list, String text) {
    return Stream.of(list.split(","))
        .filter(each -> !each.equals("NONE"))
        .map(each -> each.split("/", 2))
        .map(pair ->
            new Condition(Condition.Source.valueOf(pair[0]), Condition.Kind.valueOf(pair[1]), text))
        .toList();
  }

  private static MemberReadiness readinessOf(Fitness fitness) {
    if (fitness.isReady()) {
      return MemberReadiness.READY;
    }
    return fitness.isUnhealthy() ? MemberReadiness.UNHEALTHY : MemberReadiness.SYNCING;
  }

  /** Returns a line for each member, and one for the flap budget and the cool-down. */
  static List<String> describe(ClusterState state, Group group) {
    boolean coolsDown = delay(state, group, PendingDelay.Kind.COOL_DOWN, 0) != 0;
    return Stream.concat(
            group.members().values().stream().map(each -> describe(state, group, each)),
            Stream.of(
                "  counted failovers: "
                    + group.info().operating().failovers().size()
                    + (coolsDown ? ", cooling down" : "")))
        .toList();
  }

  private static String describe(ClusterState state, Group group, Member member) {
    StringJoiner line = new StringJoiner(" ", "  ", "").add(member.id());
    line.add(member.fitness().name()).add("failures=" + member.record().failures());
    if (member.record().tried()) {
      line.add(member.record().failedMove() ? "failed-move" : "tried");
    }
    for (PendingDelay.Kind kind : List.of(PendingDelay.Kind.RETRY, PendingDelay.Kind.PROOF)) {
      long millis = delay(state, group, kind, member.session());
      if (millis != 0) {
        line.add(kind + "=" + millis / 1_000 + "s");
      }
    }
    Obstacle obstacle = new TakeoverRules(state, group).obstacle(member);
    if (obstacle != null) {
      line.add(obstacle.kind().name());
    }
    if (group.leases().anyMatch(lease -> lease.session() == member.session())) {
      StartAllowance allowance = StartAllowance.of(new GroupRules(state, group), member);
      line.add("allowance=" + allowance.millis() / 1_000 + "s");
      if (allowance.noReplacement()) {
        line.add("no-replacement");
      }
    }
    return line.toString();
  }

  private static long delay(ClusterState state, Group group, PendingDelay.Kind kind, long number) {
    PendingDelay delay = state.pendingDelay(PendingDelay.keyOf(group.info().name(), kind, number));
    return delay == null ? 0 : delay.millis();
  }
}
