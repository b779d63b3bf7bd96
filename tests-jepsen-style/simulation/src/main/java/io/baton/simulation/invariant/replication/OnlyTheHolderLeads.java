package io.baton.simulation.invariant.replication;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.replication.SimDatabase;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that only the current holder's proposals change the in-sync set, and that no member
 * follows a successor that has not started.
 */
public final class OnlyTheHolderLeads extends Invariant {
  private final Set<Long> started = new HashSet<>();
  private final Set<Long> ended = new HashSet<>();
  private long lastDataChangeRevision;

  public void onEvent(HistoryEvent event) {
    switch (event.type()) {
      case LEASE_STARTED -> started.add(event.epoch());
      case LEASE_ENDED -> ended.add(event.epoch());
      case REPLICA_DATA_CHANGED -> lastDataChangeRevision = event.revision();
      case IN_SYNC_CHANGED -> {
        boolean dropsReplacedCopy = event.revision() == lastDataChangeRevision + 1;
        if (!dropsReplacedCopy && ended.contains(event.epoch())) {
          recordViolation(
              "the in-sync set was changed under epoch " + event.epoch() + ", which has ended");
        }
      }
      default -> {}
    }
  }

  public void onFollow(SimDatabase replica, long epoch) {
    if (!started.contains(epoch)) {
      recordViolation(replica + " follows epoch " + epoch + ", which has not started");
    }
  }
}
