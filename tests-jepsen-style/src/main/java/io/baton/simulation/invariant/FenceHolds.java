package io.baton.simulation.invariant;

import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimProcess;
import java.util.HashMap;
import java.util.Map;

/**
 * Promise 2, whatever clocks and processes do: no resource that checks epochs, one a slot, accepts
 * a write of an older epoch than one it has seen, and under one epoch only one process writes.
 */
public final class FenceHolds extends Invariant {
  private final Map<SimSlot, Long> highest = new HashMap<>();
  private final Map<Long, SimProcess> writers = new HashMap<>();

  public void accepted(SimSlot name, long epoch, SimAgent by, SimProcess writer) {
    long seen = highest.merge(name, epoch, Math::max);
    if (seen > epoch) {
      violated(by.id() + " wrote under epoch " + epoch + " after a write under epoch " + seen);
    }
    SimProcess other = writers.putIfAbsent(epoch, writer);
    if (other != null && other != writer) {
      violated(by.id() + " wrote under epoch " + epoch + ", which is another process's");
    }
  }
}
