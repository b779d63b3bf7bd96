package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;

/**
 * Checks that another coordinator that applies the same rounds gets the same results and the same
 * state.
 */
final class ReplayIsDeterministic implements Invariant {
  private final ClusterState other = ClusterState.empty();

  @Override
  public void check(Step step) {
    assertThat(StateMachine.apply(other, step.round())).isEqualTo(step.result());
    assertThat(other.entities()).containsExactlyElementsOf(step.after().entities().toList());
  }
}
