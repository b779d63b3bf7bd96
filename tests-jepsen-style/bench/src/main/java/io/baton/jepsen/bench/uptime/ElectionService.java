package io.baton.jepsen.bench.uptime;

import io.baton.jepsen.bench.LockService;
import io.baton.jepsen.bench.SystemUnderTest;
import io.baton.jepsen.bench.membership.Roster;
import java.time.Duration;

/** A system with members, and with holders that can be observed during an {@link Outage}. */
public interface ElectionService extends SystemUnderTest {
  /** Starts a holder that knows all nodes, on connections of its own. */
  Holder startHolder(int ttlMillis) throws InterruptedException;

  /**
   * Creates an election for a {@link Hang}.
   *
   * @param maxSilence Baton's group setting, or zero for none. The other systems have no such limit
   */
  Workers createWorkers(int ttlMillis, Duration maxSilence) throws InterruptedException;

  /** Returns the port on which the node serves clients. */
  int clientPort(int node);

  /** Creates an empty group, and connects its clients. */
  Roster createRoster(int clients) throws Exception;

  /** Connects the given number of clients of the system's locks. */
  LockService connectLocks(int clients) throws InterruptedException;
}
