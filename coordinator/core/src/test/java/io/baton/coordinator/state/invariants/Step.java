package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Entity;
import java.util.List;

/**
 * One applied round of a walk.
 *
 * @param before the entities before the round
 * @param result the result that the state machine returned for the round
 * @param after the live state after the round, which invariants must not modify
 */
record Step(List<Entity> before, RoundResult result, ClusterState after) {
  Round round() {
    return result.round();
  }

  static Step apply(Round round, ClusterState state) {
    List<Entity> before = state.entities().toList();
    return new Step(before, StateMachine.apply(state, round), state);
  }
}
