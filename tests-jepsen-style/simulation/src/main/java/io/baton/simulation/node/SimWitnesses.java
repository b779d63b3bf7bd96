package io.baton.simulation.node;

import io.baton.coordinator.rpc.CrashReports;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.OnlyTheDeadAreReported;
import io.baton.simulation.platform.SimLinks;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Simulates the members' crash witnesses, whose reports go through the real {@link CrashReports}. A
 * witness may die with its member, or report long after the member's restart. Reports are
 * duplicated, and lost on cut links.
 */
public final class SimWitnesses {
  private static final int MAX_ATTEMPTS = 20;
  private static final long RETRY_NANOS = 100 * SimScheduler.MILLI;
  private static final long MAX_DELAY_NANOS = 6 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final OnlyTheDeadAreReported invariant = new OnlyTheDeadAreReported();
  private final Set<String> watched = new HashSet<>();

  public SimWitnesses(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  public Invariant invariant() {
    return invariant;
  }

  public void onEvent(HistoryEvent event) {
    invariant.onEvent(event);
    cluster.recordCase(
        CoverageCase.CRASH_REPORTED,
        event.type() == HistoryEvent.Type.LEASE_ENDED && event.cause() == ChangeCause.CRASHED);
  }

  void onStarted(SimAgent agent, String agentId) {
    invariant.onStarted(agentId, agent.process());
    if (cluster.has(Feature.WITNESSES)) {
      watched.add(agentId);
    }
  }

  void onCrashed(SimAgent agent, String agentId) {
    RandomGenerator random = cluster.random();
    if (watched.remove(agentId) && random.nextInt(5) != 0) {
      long delay = random.nextBoolean() ? 0 : random.nextLong(MAX_DELAY_NANOS);
      for (int i = random.nextInt(MAX_ATTEMPTS); i >= 0; i--) {
        cluster
            .scheduler()
            .after(
                delay + i * RETRY_NANOS,
                () -> cluster.coordinators().forEach(to -> send(agent, to, agentId)));
      }
    }
  }

  private void send(SimAgent from, SimCoordinator to, String agentId) {
    long at = cluster.links().arrival(from.index(), to.index());
    if (at != SimLinks.LOST) {
      cluster.scheduler().at(at, () -> to.runStep(() -> receive(from, to, agentId)));
    }
  }

  private void receive(SimAgent from, SimCoordinator to, String agentId) {
    CrashReports.submit(
        to.api(),
        agentId,
        response ->
            cluster.recordCase(
                CoverageCase.REPORTED_AFTER_RESTART,
                response.getAccepted() && from.process().alive()));
  }
}
