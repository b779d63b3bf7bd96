package io.baton.simulation.invariant;

import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimProcess;
import io.baton.testing.checks.RunsOnce;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks fencing (guarantee 2), which must hold regardless of clock drift and process pauses. The
 * fenced resource of a slot never accepts a write with an epoch lower than one it has seen, and
 * only one process writes under each epoch.
 */
public final class FenceHolds extends Invariant {
  private final Map<SimSlot, Long> highest = new HashMap<>();
  private final Map<Long, SimProcess> writers = new HashMap<>();

  public void onWriteAccepted(SimSlot slot, long epoch, SimAgent agent, SimProcess writer) {
    long seen = highest.merge(slot, epoch, Math::max);
    recordIfPresent(RunsOnce.checkAcceptedWrite(slot, epoch, seen));
    SimProcess other = writers.putIfAbsent(epoch, writer);
    if (other != null && other != writer) {
      recordViolation(
          agent.id() + " wrote under epoch " + epoch + ", which belongs to another process");
    }
  }
}
