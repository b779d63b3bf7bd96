package io.baton.coordinator.service.session;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.policy.StartAllowance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The readiness and the obstacle that each of a stream's members has once the stream's commands are
 * applied. Every report repeats both, and only a change needs a command.
 *
 * <p>The state alone cannot tell, because an opposite change may be in flight, even from an earlier
 * stream. Only a member's own commands change these values, and commands are applied in order. So
 * the stream knows them from its own join or its first report on. A command that fails closes the
 * stream. Owned by the core thread.
 */
final class ProposedStandings {
  private static final int MAX_TEXT_CHANGES = 8;
  private static final Evidence NO_EVIDENCE = new Evidence(List.of(), 0, "", 0);

  private final Map<String, Long> textChanges = new HashMap<>();
  private final Map<String, AgentCommand.SetReadiness> readiness = new HashMap<>();
  private final Map<String, AgentCommand.SetObstacle> obstacles = new HashMap<>();

  /** Records a command that is about to be proposed, and returns whether it would do nothing. */
  boolean isRepetition(Command command, ClusterState state) {
    if (command instanceof AgentCommand.SetReadiness next) {
      AgentCommand.SetReadiness last = readiness.get(next.group());
      boolean repeats =
          last != null && last.joinRevision() == next.joinRevision() && repeats(last, next, state);
      if (!repeats) {
        readiness.put(next.group(), next);
      }
      return repeats;
    } else if (command instanceof AgentCommand.SetObstacle next) {
      AgentCommand.SetObstacle last = obstacles.put(next.group(), next);
      return last != null
          && last.joinRevision() == next.joinRevision()
          && Obstacle.haveSameKind(last.obstacle(), next.obstacle());
    }
    return false;
  }

  /**
   * A new text alone is worth a command only if its subject is new, and only a few times. The end
   * of a text always is.
   */
  private boolean repeats(
      AgentCommand.SetReadiness last, AgentCommand.SetReadiness next, ClusterState state) {
    Evidence after = next.evidence();
    if (after == null) {
      return next.repeats(last.readiness(), last.detail());
    }
    Evidence before = Objects.requireNonNullElse(last.evidence(), NO_EVIDENCE);
    if (last.readiness() != next.readiness()
        || (last.evidence() == null && !last.detail().isEmpty())
        || (before.startMillis() != after.startMillis()
            && StartAllowance.dependsOn(state.group(next.group()), after.startMillis()))
        || !before.withoutTexts().equals(after.withoutTexts())) {
      textChanges.remove(next.group());
      return false;
    }
    return next.repeats(last.readiness(), last.detail(), before.conditions())
        || (!next.detail().isEmpty()
            && textChanges.merge(next.group(), 1L, Long::sum) > MAX_TEXT_CHANGES);
  }

  /** Adopts the result of a join, unless a report has followed it. */
  void onJoined(Member member) {
    String group = member.group();
    readiness.putIfAbsent(
        group,
        new AgentCommand.SetReadiness(
            member.session(),
            group,
            member.joinRevision(),
            member.readiness(),
            member.readinessDetail(),
            null));
    obstacles.putIfAbsent(
        group,
        new AgentCommand.SetObstacle(
            member.session(), group, member.joinRevision(), member.obstacle()));
  }

  /** Forgets a group, because a join has been proposed or the membership has ended. */
  void forget(String group) {
    readiness.remove(group);
    textChanges.remove(group);
    obstacles.remove(group);
  }

  /** Forgets everything, because an earlier stream may have proposed something since. */
  void clear() {
    readiness.clear();
    obstacles.clear();
  }
}
