package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.testing.checks.RunsOnce;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that every grant has a higher epoch than all earlier grants, across groups and group
 * deletions, and that no lease is resumed once a later one has started in its group (guarantee 2).
 */
public final class EpochNeverDecreases extends Invariant {
  private long highest;
  private final Map<String, Long> highestStarted = new HashMap<>();

  public void onLeaseGranted(HistoryEvent event) {
    recordIfPresent(RunsOnce.checkGrant(event.epoch(), highest));
    highest = event.epoch();
  }

  public void onActive(LeaseLifecycle lease) {
    highestStarted.merge(lease.group(), lease.epoch(), Math::max);
  }

  public void onLeaseResumed(HistoryEvent event, SimulatedCluster cluster) {
    long started = highestStarted.getOrDefault(event.group(), 0L);
    cluster.recordCase(CoverageCase.LEASE_RESUMED);
    if (event.epoch() < started && cluster.guaranteesOneHolder(event.group())) {
      recordViolation(
          "epoch " + event.epoch() + " was resumed after epoch " + started + " had started");
    }
  }
}
