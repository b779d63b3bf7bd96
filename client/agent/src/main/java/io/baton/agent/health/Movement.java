package io.baton.agent.health;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A check that fails if a loop has stopped sending heartbeats. Thread-safe.
 *
 * @deprecated use {@link HeartbeatCheck}
 */
@Deprecated(since = "0.3.0")
public final class Movement implements Check {
  private final HeartbeatCheck check;

  /** See {@link HeartbeatCheck#HeartbeatCheck}. */
  public Movement(Duration maxAge, LongSupplier nanos) {
    check = new HeartbeatCheck(maxAge, nanos);
  }

  /** See {@link HeartbeatCheck#recordHeartbeat}. */
  public void moved() {
    check.recordHeartbeat();
  }

  @Override
  public void run() {
    check.run();
  }
}
