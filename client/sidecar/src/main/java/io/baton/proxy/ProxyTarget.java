package io.baton.proxy;

import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;

/** The members of a group that a proxy sends connections to. */
public sealed interface ProxyTarget {
  /** The active member of one slot, which is 0 in an active-passive group. */
  record Active(int slot) implements ProxyTarget {}

  /** All active members. */
  record Actives() implements ProxyTarget {}

  /**
   * The passive members that are ready and not drained.
   *
   * @param maxLag the largest acceptable lag, or empty for no limit
   * @param fallbackToActive whether to use the active members while no passive one is available
   * @param drainTimeout how long connections stay open after their member has stopped qualifying
   */
  record Passives(
      LagSource lags, OptionalLong maxLag, boolean fallbackToActive, Duration drainTimeout)
      implements ProxyTarget {}

  /** Reads the members' lag, which a watch does not report. */
  @FunctionalInterface
  interface LagSource {
    /**
     * Returns the lag of each passive member by ID, which is empty if it is unknown. Replicas that
     * do not follow the active member are omitted. The call may block, and throws an unchecked
     * exception if it fails.
     */
    Map<String, OptionalLong> read();
  }
}
