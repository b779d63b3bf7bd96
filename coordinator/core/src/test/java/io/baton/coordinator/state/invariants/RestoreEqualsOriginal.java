package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.StateSize;
import io.baton.coordinator.state.model.Entity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that a state restored from a snapshot has the same entities, regardless of the order in
 * which they are loaded, and that it applies the next round identically.
 */
final class RestoreEqualsOriginal implements Invariant {
  @Override
  public void check(Step step) {
    ClusterState restored = ClusterState.restore(backwards(step.before()));
    assertThat(restored.entities()).containsExactlyElementsOf(step.before());
    assertThat(StateMachine.apply(restored, step.round())).isEqualTo(step.result());
    assertThat(restored.entities()).containsExactlyElementsOf(step.after().entities().toList());
    assertThat(StateSize.of(restored))
        .as("the estimated size")
        .isEqualTo(StateSize.of(step.after()));
  }

  private static Stream<Entity> backwards(List<Entity> entities) {
    List<Entity> reversed = new ArrayList<>(entities);
    Collections.reverse(reversed);
    return reversed.stream();
  }
}
