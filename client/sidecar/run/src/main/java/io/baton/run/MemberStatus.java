package io.baton.run;

import java.time.Duration;

/** Reports the command's state to the cluster and to the log. Thread-safe. */
interface MemberStatus {
  /** The member can take a lease. */
  void ready();

  /** The member cannot take a lease yet. */
  void syncing(String reason);

  /** The command has failed: gives up any lease as a failover, and reports UNHEALTHY. */
  void failed(String reason, Duration retryAfter);

  /** Gives up the lease, under which the guard has killed the command. */
  void leaseExpired(String reason);

  /** The command has completed its work, so the supervisor exits. */
  void finished();

  void log(String line);
}
