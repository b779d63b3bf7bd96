package io.baton.agent.internal.runtime;

import io.baton.agent.Agent;
import io.baton.agent.Lease;

/** Lets a supervisor give up one slot whose work has failed, and keep the member's other slots. */
public final class SlotFailure {
  private SlotFailure() {}

  /** Ends the lease immediately. Does nothing if it has already ended. */
  public static void report(Agent agent, Lease lease, String reason) {
    GroupEngine engine = ((RunningAgent) agent).engine().groups().get(lease.group());
    engine.drive((core, now) -> core.failSlot(now, ((HeldLease) lease).lifecycle(), reason));
  }
}
