package io.baton.simulation.replication;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.random.RandomGenerator;

/**
 * Injects faults at the moments of a succession that a random schedule would rarely hit: a replica
 * stalls as a handover begins, a chosen copy is wiped, or a new primary fails before the others
 * have followed it. A machine also restarts from a disk snapshot, and an agent dies as its replica
 * begins to follow.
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
      case LEASE_ENDED, IN_SYNC_CHANGED -> {
        RandomGenerator random = cluster.random();
        SimDatabase copy = ledger.databases().get(random.nextInt(ledger.databases().size()));
        if (random.nextInt(30) == 0) {
          cluster.scheduler().after(0, () -> restoreSnapshot(copy, ledger));
        }
      }
      default -> {}
    }
  }

  /**
   * Ends a replica's agent before it has confirmed its new source, and then crashes that source.
   */
  void onFollowed(SimDatabase replica, SimDatabase primary) {
    RandomGenerator random = cluster.random();
    if (!cluster.isSettling() && random.nextInt(15) == 0) {
      long nanos = random.nextLong(SimScheduler.SECOND);
      cluster.scheduler().after(0, replica.agent()::crash);
      cluster.scheduler().after(nanos, replica.agent()::restart);
      cluster.scheduler().after(nanos, () -> primary.crash(2 * nanos, false));
    }
  }

  /**
   * Keeping the data ID breaks the service's contract, so Baton only promises to notice a snapshot
   * that is older than the applied offset of the copy's last report.
   */
  private void restoreSnapshot(SimDatabase copy, DataLedger ledger) {
    ReplicaReport last = ledger.records().replica(copy.member()).lastReport();
    long applied = Math.min(last.appliedOffset(), copy.log().length());
    if (last.reportedDetails() == null
        || applied == 0
        || ledger.lineageOf(copy) != ledger.records().lineages().latest().epoch()
        || !copy.agent().process().alive()) {
      return;
    }
    RandomGenerator random = cluster.random();
    cluster.recordCase(CoverageCase.ROLLED_BACK);
    copy.agent().crash();
    copy.rollBack(applied - 1 - random.nextInt(100), random.nextLong(SimScheduler.SECOND));
    ledger.onRolledBack(copy);
    cluster.scheduler().after(random.nextLong(3 * SimScheduler.SECOND), copy.agent()::restart);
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
