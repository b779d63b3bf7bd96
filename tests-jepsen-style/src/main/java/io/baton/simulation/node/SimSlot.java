package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LeaseLifecycle;

/** A slot of a group; there is one resource for each. */
public record SimSlot(String group, int slot) {
  public static SimSlot of(LeaseLifecycle tenure) {
    return new SimSlot(tenure.group(), tenure.slot());
  }

  @Override
  public String toString() {
    return group + " slot " + slot;
  }
}
