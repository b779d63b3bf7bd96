package io.baton.coordinator.rpc.relay;

/**
 * Decides when a relay's connection is pinged, and when it counts as dead. gRPC's own keepalive
 * needs at least ten seconds for that. Time is counted in ticks, so that a pause of this process
 * does not condemn a connection. Not thread-safe.
 */
final class LinkSilence {
  static final long TICK_MILLIS = 100;

  private static final int BUSY_PING_TICKS = 5;
  private static final int IDLE_PING_TICKS = 50;
  private static final int RESPONSE_TICKS = 15;

  /** The first response also waits for a TLS handshake. */
  private static final int FIRST_RESPONSE_TICKS = 50;

  enum Action {
    NONE,
    PING,
    CLOSE
  }

  private int limitTicks = FIRST_RESPONSE_TICKS;
  private int silentTicks;
  private boolean pinging;

  /**
   * Advances the time by one tick.
   *
   * @param responded whether anything has arrived since the last tick
   * @param busy whether calls depend on the connection
   */
  Action tick(boolean responded, boolean busy) {
    if (responded) {
      limitTicks = RESPONSE_TICKS;
      silentTicks = 0;
      pinging = false;
    }
    silentTicks++;
    if (pinging) {
      return silentTicks >= limitTicks ? Action.CLOSE : Action.NONE;
    }
    if (silentTicks < (busy ? BUSY_PING_TICKS : IDLE_PING_TICKS)) {
      return Action.NONE;
    }
    pinging = true;
    silentTicks = 0;
    return Action.PING;
  }
}
