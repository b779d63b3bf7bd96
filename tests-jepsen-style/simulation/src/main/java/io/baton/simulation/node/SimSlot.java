package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LeaseLifecycle;

/** Identifies a slot of a group. Each slot has one fenced resource. */
public record SimSlot(String group, int slot) {
  public static SimSlot of(LeaseLifecycle lifecycle) {
    return new SimSlot(lifecycle.group(), lifecycle.slot());
  }

  @Override
  public String toString() {
    return group + " slot " + slot;
  }
}
