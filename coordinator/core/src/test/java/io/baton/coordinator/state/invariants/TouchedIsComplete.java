package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.Entity;
import java.util.TreeMap;

/**
 * Checks that a store that writes only each round's touched entities ends up with the complete
 * state, except for renewal numbers, and that the state lists its entities in key order.
 */
final class TouchedIsComplete implements Invariant {
  private final TreeMap<Entity.Key, Entity> written = new TreeMap<>();

  @Override
  public void check(Step step) {
    step.before().forEach(e -> written.putIfAbsent(e.key(), e));
    step.result()
        .touched()
        .forEach((key, value) ->
            value.ifPresentOrElse(e -> written.put(key, e), () -> written.remove(key)));
    assertThat(ComparableEntities.withoutRenewalNumbers(written.values()))
        .containsExactlyElementsOf(
            ComparableEntities.withoutRenewalNumbers(step.after().entities().toList()));
  }
}
