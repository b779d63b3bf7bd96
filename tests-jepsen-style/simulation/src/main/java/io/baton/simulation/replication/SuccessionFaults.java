package io.baton.simulation.replication;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;

/**
 * Injects faults at the moments of a succession that a random schedule would rarely hit: a replica
 * stalls as a handover begins, a chosen copy is wiped, or a new primary fails before the others
 * have followed it.
 */
final class SuccessionFaults {
  private final SimulatedCluster cluster;

  SuccessionFaults(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void onEvent(HistoryEvent event, DataLedger ledger) {
    if (cluster.isSettling()) {
      return;
    }
    switch (event.type()) {
      case LEASE_RELEASE_REQUESTED -> stallSome(ledger);
      case LEASE_GRANTED -> {
        if (oneIn(25)) {
          cluster.recordCase(CoverageCase.GRANT_CROSSED_WIPE);
          cluster.scheduler().after(0, () -> holder(event).wipe(randomNanos(2)));
        }
      }
      case LEASE_STARTED -> {
        stallSome(ledger);
        if (oneIn(4)) {
          soon(3_000, () -> holder(event).crash(randomNanos(500), false));
        }
      }
      default -> {}
    }
  }

  private void stallSome(DataLedger ledger) {
    for (SimDatabase each : ledger.databases()) {
      if (oneIn(3)) {
        each.stall(randomNanos(20_000));
      }
    }
  }

  private SimDatabase holder(HistoryEvent event) {
    return cluster.replication().database(event.member());
  }

  private void soon(int longestMillis, Runnable fault) {
    cluster.scheduler().after(randomNanos(longestMillis), fault);
  }

  private boolean oneIn(int times) {
    return cluster.random().nextInt(times) == 0;
  }

  private long randomNanos(int longestMillis) {
    return cluster.random().nextLong(longestMillis * SimScheduler.MILLI);
  }
}
