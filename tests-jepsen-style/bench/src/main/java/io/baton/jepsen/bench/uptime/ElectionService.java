package io.baton.jepsen.bench.uptime;

import io.baton.jepsen.bench.SystemUnderTest;

/** A system whose holders can be observed during an {@link Outage}. */
public interface ElectionService extends SystemUnderTest {
  /** Starts a holder that knows all nodes, on connections of its own. */
  Holder startHolder(int ttlMillis) throws InterruptedException;

  /** Returns the port on which the node serves clients. */
  int clientPort(int node);
}
