package io.baton.simulation.node;

import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;

/**
 * Starves one coordinator of CPU time. Its process runs only between short pauses, and it extends
 * its election timeout as docs/reference/failover-rules.md describes. The extension is part of the
 * Raft model. Staggered reconnects need more than 100 sessions, so they never occur.
 */
public final class CpuShortage {
  private static final long MAX_DELAY_MILLIS = 400;
  private static final long MIN_TIMEOUT_MILLIS = 300;
  private static final long MAX_EXTENDED_MILLIS = 3_000;
  private static final int DELAYS_PER_TIMEOUT = 10;

  private final SimulatedCluster cluster;
  private final SimCoordinator host;
  private long delayMillis;
  private long until;

  CpuShortage(SimulatedCluster cluster, SimCoordinator host) {
    this.cluster = cluster;
    this.host = host;
  }

  /** Begins or prolongs a shortage, with a random scheduling delay. */
  public void begin(long nanos) {
    boolean running = isActive();
    until = Math.max(until, cluster.scheduler().now() + nanos);
    if (!running) {
      delayMillis = cluster.random().nextLong(5, MAX_DELAY_MILLIS);
      delay();
    }
  }

  private void delay() {
    if (isActive()) {
      long nanos = cluster.random().nextLong(delayMillis * SimScheduler.MILLI);
      host.pause(Math.min(nanos, until - cluster.scheduler().now()));
      cluster.scheduler().after(nanos + 2 * SimScheduler.MILLI, this::delay);
    }
  }

  public boolean isActive() {
    return cluster.scheduler().now() < until;
  }

  /** Returns by how much the minimum election timeout grows. The maximum grows twice as much. */
  long extensionNanos() {
    long millis = Math.min(DELAYS_PER_TIMEOUT * delayMillis, MAX_EXTENDED_MILLIS);
    return isActive() ? Math.max(0, millis - MIN_TIMEOUT_MILLIS) * SimScheduler.MILLI : 0;
  }
}
