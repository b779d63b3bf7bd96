package io.baton.agent.internal.protocol.stream;

/**
 * What the protocol core can ask about the connections below its stream. No method may block. The
 * defaults describe a transport that knows nothing, with which the core relies on timeouts.
 */
public interface Connections {
  Connections UNKNOWN = new Connections() {};

  /**
   * Returns whether a working connection leads to the coordinator with this address. It works even
   * if that coordinator's disk is stalled, but not if its process is frozen.
   */
  default boolean isConnected(String address) {
    return false;
  }

  /** Returns the name of the connection that calls to the address use. */
  default String routeTo(String address) {
    return address;
  }

  /** Returns the same value for all addresses that are known to lead to the same coordinator. */
  default String coordinatorAt(String address) {
    return address;
  }

  /** Returns whether a follower relays the newest stream. Valid once it has been welcomed. */
  default boolean isRelayed() {
    return false;
  }

  /**
   * Tests all connections, because a response is overdue. The core repeats the call until one
   * arrives.
   *
   * @param timeoutNanos the time after which a connection that fails the test may be replaced
   */
  default void check(long timeoutNanos) {}
}
