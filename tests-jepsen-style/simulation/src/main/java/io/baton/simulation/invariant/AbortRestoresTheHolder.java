package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.tracking.LeaseHistory;
import io.baton.simulation.tracking.LeaseMoveClassifier;
import io.baton.simulation.tracking.Roster;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that after an aborted handover the holder keeps its lease, or gets a new epoch as soon as
 * it has stopped. The coordinators must not retry the move until an operator has drained, undrained
 * or changed something, or has deployed a new release.
 */
public final class AbortRestoresTheHolder extends Invariant {
  private final Set<SimSlot> pinned = new HashSet<>();
  private final Set<String> ineligible = new HashSet<>();

  /**
   * The ended lease whose holder must be granted the slot again by the next event, or null if there
   * is none.
   */
  private @Nullable LeaseHistory awaitingRegrant;

  /**
   * Checks a history event.
   *
   * @param lease the lease that the event refers to, in its state before the event, or null if
   *     there is none
   */
  public void onEvent(HistoryEvent event, @Nullable LeaseHistory lease, SimulatedCluster cluster) {
    SimSlot slot = new SimSlot(event.group(), event.slot());
    boolean regained = checkRegrant(event, slot, cluster);
    String member = event.group() + "/" + event.member();
    switch (event.type()) {
      case MEMBER_JOINED, READINESS_CHANGED -> {
        if ("SYNCING".equals(event.details().get("readiness")) || Roster.reportsHang(event)) {
          ineligible.add(member);
        } else {
          ineligible.remove(member);
        }
      }
      case MEMBER_GONE -> ineligible.add(member);
      case MEMBER_DRAINED, MEMBER_UNDRAINED, GROUP_CHANGED, GROUP_DELETED ->
          pinned.removeIf(each -> each.group().equals(event.group()));
      case HOST_DRAINED, HOST_UNDRAINED, ZONE_DRAINED, ZONE_UNDRAINED -> pinned.clear();
      case LEASE_GRANTED -> pinned.removeIf(each -> !regained && each.equals(slot));
      case LEASE_RELEASE_ABORTED -> onAborted(event, slot, cluster);
      case LEASE_RELEASE_REQUESTED -> onReleaseRequested(event, slot);
      case LEASE_ENDED -> {
        boolean stopped = lease != null && lease.aborted && event.cause() == ChangeCause.STOPPED;
        // With replication, the lease returns later, once the holder has reported its position.
        awaitingRegrant =
            stopped && !cluster.isReplicated(event.group()) && !ineligible.contains(member)
                ? lease
                : null;
      }
      default -> {}
    }
  }

  private boolean checkRegrant(HistoryEvent event, SimSlot slot, SimulatedCluster cluster) {
    LeaseHistory former = awaitingRegrant;
    if (former == null) {
      return false;
    }
    awaitingRegrant = null;
    boolean regained =
        event.type() == HistoryEvent.Type.LEASE_GRANTED
            && slot.equals(former.slot)
            && event.session() == former.session;
    cluster.recordCase(CoverageCase.REGAINED_AFTER_ABORT, regained);
    if (!regained) {
      recordViolation(
          former + " stopped after an abort, but its holder was not granted a new epoch");
    }
    return regained;
  }

  private void onAborted(HistoryEvent event, SimSlot slot, SimulatedCluster cluster) {
    String reason = event.details().getOrDefault("reason", "");
    boolean pins = reason.equals("operator") || reason.equals("deadline");
    cluster.recordCase(CoverageCase.ABORTED_BY_OPERATOR, reason.equals("operator"));
    cluster.recordCase(CoverageCase.REQUEST_OBSOLETE, !pins);
    if (pins) {
      pinned.add(slot);
    }
  }

  private void onReleaseRequested(HistoryEvent event, SimSlot slot) {
    if (event.cause() == ChangeCause.SWITCHOVER || event.cause() == ChangeCause.ROLLOUT) {
      pinned.remove(slot);
    } else if (LeaseMoveClassifier.isPlanned(event.cause()) && pinned.contains(slot)) {
      recordViolation(
          slot + " is moved again (" + event.cause() + ") after its handover was aborted");
    }
  }
}
