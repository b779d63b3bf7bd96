package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Slot;
import java.util.TreeMap;

/**
 * Checks that a slot is granted only after its previous lease has ended. It derives the holders
 * from the history alone, and checks that the state agrees.
 */
final class OneHolderPerSlot implements Invariant {
  private final TreeMap<String, Long> epochs = new TreeMap<>();

  @Override
  public void check(Step step) {
    step.result().events().forEach(this::track);
    TreeMap<String, Long> held = new TreeMap<>();
    for (Group group : step.after().groups().values()) {
      for (Slot slot : group.slots().values()) {
        Lease lease = slot.lease();
        if (lease != null) {
          held.put(slot.group() + "#" + slot.index(), lease.epoch());
        }
      }
    }
    assertThat(held).isEqualTo(epochs);
  }

  private void track(HistoryEvent event) {
    String slot = event.group() + "#" + event.slot();
    switch (event.type()) {
      case HistoryEvent.Type.LEASE_GRANTED, HistoryEvent.Type.LEASE_RESUMED ->
          assertThat(epochs.put(slot, event.epoch()))
              .as("epoch of the lease that still existed at " + event)
              .isNull();
      case HistoryEvent.Type.LEASE_ENDED ->
          assertThat(epochs.remove(slot)).as("lease that ended: " + event).isEqualTo(event.epoch());
      case HistoryEvent.Type.GROUP_REMOVED ->
          assertThat(epochs).as("leases of a removed group").doesNotContainKey(slot);
      default -> {}
    }
  }
}
