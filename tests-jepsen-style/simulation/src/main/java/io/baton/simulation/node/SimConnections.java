package io.baton.simulation.node;

import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.ExtensionTracker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The connections of one agent process to the coordinators. The agent learns that one is silent
 * only by testing it, and replaces it when the test times out. An agent without extensions knows
 * nothing about its connections, and opens a new one for each stream.
 */
public final class SimConnections implements Connections {
  // The timeouts of the production class ConnectionHealth.
  private static final long SUSPECT_NANOS = 400 * SimScheduler.MILLI;
  private static final long MIN_REPLACE_NANOS = 900 * SimScheduler.MILLI;

  private final SimulatedCluster cluster;
  private final SimAgent agent;
  private final Set<SimCoordinator> dropped = new HashSet<>();
  private final Map<SimCoordinator, Long> silentSince = new HashMap<>();
  private long replacedAt;

  SimConnections(SimulatedCluster cluster, SimAgent agent) {
    this.cluster = cluster;
    this.agent = agent;
  }

  /** Makes the current connections lose all messages. */
  public void drop() {
    if (agent.isFull()) {
      dropped.addAll(cluster.coordinators());
    }
  }

  public boolean isDropped(SimCoordinator to) {
    return dropped.contains(to);
  }

  private boolean responds(SimCoordinator to) {
    return !isDropped(to)
        && to.networkThreads().isRunning()
        && !cluster.links().isCutBetween(agent.index(), to.index());
  }

  @Override
  public boolean isConnected(String address) {
    SimCoordinator to = cluster.coordinator(address);
    if (responds(to)) {
      silentSince.remove(to);
    }
    return agent.isFull() && to.process().alive() && silentNanos(to) < SUSPECT_NANOS;
  }

  @Override
  public boolean isRelayed() {
    return agent.isRelayed();
  }

  @Override
  public void check(long timeoutNanos) {
    for (SimCoordinator each : cluster.coordinators()) {
      if (!agent.isFull() || responds(each)) {
        silentSince.remove(each);
      } else if (silentNanos(each) < Math.max(MIN_REPLACE_NANOS, timeoutNanos)) {
        silentSince.putIfAbsent(each, cluster.scheduler().now());
      } else {
        if (dropped.remove(each)) {
          replacedAt = cluster.scheduler().now();
        }
        cluster.network().connectionReplaced(agent, each);
      }
    }
  }

  private long silentNanos(SimCoordinator to) {
    long now = cluster.scheduler().now();
    return now - silentSince.getOrDefault(to, now);
  }

  /** Returns whether the agent has had a dropped connection at any time since the given one. */
  public boolean wasDroppedSince(long time) {
    return !dropped.isEmpty() || replacedAt > time;
  }

  /** Asks a coordinator for an extension. The request and the response can be lost or delayed. */
  void extend(SimCoordinator to, ExtensionRequest request, Runnable onConfirmed) {
    if (!agent.isFull() || isDropped(to)) {
      return;
    }
    SimProcess caller = agent.process();
    long sentAt = cluster.scheduler().now();
    ExtensionTracker tracker = cluster.observer().extensions();
    ExtensionTracker.Extension extension = tracker.onSent(agent, request);
    Consumer<Boolean> respond =
        confirmed -> {
          cluster.trace(to.id(), () -> (confirmed ? "confirms " : "refuses ") + extension);
          cluster.recordCase(confirmed ? CoverageCase.EXTENDED : CoverageCase.EXTENSION_REFUSED);
          if (confirmed) {
            cluster.recordCase(CoverageCase.EXTENDED_WHILE_BLOCKED, !to.process().isRunning());
            tracker.onConfirmed(extension);
            cluster.links().deliver(to.index(), agent.index(), caller, onConfirmed);
          }
        };
    cluster
        .links()
        .deliver(
            agent.index(),
            to.index(),
            to.networkThreads(),
            () -> to.voter().extend(request, sentAt, respond));
  }
}
