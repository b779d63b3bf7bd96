package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.BadSlots;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimScheduler;

/**
 * Checks that bad and slow slots do not keep the others from being served, in a cluster that has no
 * other faults than rolling deployments. A slot is served while a member that has opened it accepts
 * work for it.
 */
public final class OtherSlotsAreServed extends Invariant {
  /** The longest {@code gather} or {@code return-grace}, and a member's first backoff. */
  private static final long DELAYS_NANOS = 8 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final BadSlots slots;
  private final long[] servedAt = new long[BadSlots.SLOTS];

  public OtherSlotsAreServed(SimulatedCluster cluster, BadSlots slots) {
    this.cluster = cluster;
    this.slots = slots;
  }

  /**
   * Checks all slots. The manual lets a slot wait for a call that fails because of a bad slot, for
   * the joint retry, and then for the slots ahead of it. Each of the three opens at most all slots.
   */
  public void check() {
    long now = cluster.scheduler().now();
    for (SimAgent agent : cluster.agents()) {
      for (LeaseLifecycle lease : agent.validLeases()) {
        if (RecoversInTime.acceptsWork(lease)) {
          servedAt[lease.slot()] = now;
        }
      }
    }
    for (int slot = 0; slot < servedAt.length; slot++) {
      long waited = now - servedAt[slot];
      if (!slots.isBad(slot) && waited > 3 * slots.totalOpenNanos() + DELAYS_NANOS) {
        recordViolation(
            "slot %d has not been served for %d ms".formatted(slot, waited / SimScheduler.MILLI));
      }
    }
  }

  /** Allows one more call for the slots that a member is still opening when it is restarted. */
  public void onRestart(SimAgent agent) {
    for (LeaseLifecycle lease : agent.validLeases()) {
      int slot = lease.slot();
      servedAt[slot] = Math.min(cluster.scheduler().now(), servedAt[slot] + slots.totalOpenNanos());
    }
  }

  /** Records that a call has failed at a bad slot. */
  public void onBadSlot(boolean alone) {
    cluster.recordCase(alone ? CoverageCase.BAD_SLOT_RETRIED : CoverageCase.BAD_SLOT_IN_BATCH);
  }
}
