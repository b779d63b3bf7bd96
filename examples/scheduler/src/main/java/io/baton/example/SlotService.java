package io.baton.example;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.ShardListener;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A sharded service that serves exactly the slots that are assigned to it. The agent's thread
 * assigns and revokes slots while another thread serves them, so the map is concurrent.
 *
 * <p>It prints an event for each slot that is assigned ({@code active}) or revoked ({@code
 * passive}).
 */
final class SlotService implements ShardListener {
  private final String member;
  private final Map<Integer, Slot> slots = new ConcurrentSkipListMap<>();

  SlotService(String member) {
    this.member = member;
  }

  @Override
  public void onAssigned(List<Lease> leases) {
    for (Lease lease : leases) {
      slots.put(lease.slot(), new Slot(lease));
      EventOutput.print("active", fields(lease));
    }
  }

  /** Waits for the work in progress, because no work on these slots may run after this returns. */
  @Override
  public void onRevoked(List<Lease> leases, Cause cause) {
    for (Lease lease : leases) {
      Slot slot = slots.remove(lease.slot());
      long served = slot == null ? 0 : slot.end();
      EventOutput.print("passive", fields(lease) + " cause=" + cause + " served=" + served);
    }
  }

  /**
   * Does one unit of work in each slot whose lease is valid, and returns the number of such slots.
   */
  int serve() {
    int served = 0;
    for (Slot slot : slots.values()) {
      served += slot.serve() ? 1 : 0;
    }
    return served;
  }

  private String fields(Lease lease) {
    return "group="
        + lease.group()
        + " member="
        + member
        + " slot="
        + lease.slot()
        + " epoch="
        + lease.epoch();
  }

  /**
   * One slot under one lease. The methods are synchronized, so that {@link #end} waits for the work
   * in progress.
   */
  private static final class Slot {
    private final Lease lease;
    private boolean ended;
    private long served;

    Slot(Lease lease) {
      this.lease = lease;
    }

    synchronized boolean serve() {
      if (ended || !lease.isValid()) {
        return false;
      }
      served++;
      return true;
    }

    synchronized long end() {
      ended = true;
      return served;
    }
  }
}
