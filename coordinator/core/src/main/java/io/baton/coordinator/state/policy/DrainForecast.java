package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.Entity;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Predicts the result of a drain by applying it to a copy of the state, in which every member then
 * stops, catches up and starts as it is told. The prediction thus follows the real policy. An
 * instance shares nothing mutable with the original state, so any one thread may run it.
 */
public final class DrainForecast {
  /** A sharded group needs two rounds for each batch of moves. */
  private static final int MAX_ROUNDS = 2_000;

  private static final Set<Entity.Kind> IRRELEVANT =
      EnumSet.of(
          Entity.Kind.ANSWER, Entity.Kind.CHRONICLE, Entity.Kind.RETIRED_JOB, Entity.Kind.INCIDENT);

  private final List<Entity> entities;
  private final Command drain;

  /**
   * The states before and after a drain.
   *
   * @param complete whether all handovers have ended
   */
  public record Result(ClusterState before, ClusterState after, boolean complete) {}

  /** Takes the state's entities, on the thread that owns it. The state must accept the drain. */
  public DrainForecast(ClusterState state, Command drain) {
    this.entities =
        state.unorderedEntities().filter(each -> !IRRELEVANT.contains(each.key().kind())).toList();
    this.drain = drain;
  }

  public Result run() {
    ClusterState after = ClusterState.restore(entities.stream());
    List<Command> next = List.of(drain);
    for (int round = 0; round < MAX_ROUNDS && !next.isEmpty(); round++) {
      StateMachine.apply(
          after,
          new Round(
              new RoundId(new UUID(0, 0), round),
              0,
              List.of(),
              next.stream().map(CommandRequest::of).toList(),
              after.cluster().featureLevel()));
      next = CooperativeMembers.next(after);
      if (next.isEmpty()) {
        next = grantDelaysElapsed(after);
      }
    }
    return new Result(ClusterState.restore(entities.stream()), after, next.isEmpty());
  }

  private static List<Command> grantDelaysElapsed(ClusterState state) {
    return state.pendingDelays().stream()
        .filter(delay -> DrainOrder.GRANT_DELAYS.contains(delay.kind()))
        .<Command>map(delay ->
            new LeaderCommand.WaitOver(
                delay.group(), delay.kind(), delay.number(), delay.revision()))
        .toList();
  }
}
