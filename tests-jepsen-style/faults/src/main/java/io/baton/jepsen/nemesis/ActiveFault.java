package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.uptime.Impairment;

/**
 * A fault that has been injected.
 *
 * @param detail describes the fault's target and severity
 * @param end ends the fault, at the time that the extent determines. It may block for seconds, or
 *     for minutes with {@link Extent#UNTIL_SETTLED}.
 */
public record ActiveFault(String detail, Extent extent, Runnable end) {
  /** Determines how long a fault lasts. */
  public enum Extent {
    /** The fault is instantaneous, and is already over. */
    MOMENT,
    /** The fault lasts until the storm ends it. */
    UNTIL_ENDED,
    /**
     * The fault finishes on its own, at the latest when the cluster is healthy again. Ending it
     * waits for that.
     */
    UNTIL_SETTLED
  }

  /** Returns a fault that lasts until it is ended. */
  static ActiveFault until(String detail, Runnable end) {
    return new ActiveFault(detail, Extent.UNTIL_ENDED, end);
  }

  /** Returns an instantaneous fault. */
  static ActiveFault instantaneous(String detail) {
    return new ActiveFault(detail, Extent.MOMENT, () -> {});
  }

  /**
   * Returns a fault that runs in the background and finishes on its own once the cluster is
   * healthy.
   */
  static ActiveFault selfEnding(String detail, Runnable settle) {
    return new ActiveFault(detail, Extent.UNTIL_SETTLED, settle);
  }

  /** Records an impairment from now until the returned fault is ended. */
  ActiveFault causing(TestEnvironment env, Impairment impairment, String... hosts) {
    FaultRepair repair = end::run;
    for (String host : hosts) {
      repair = env.impairments().until(impairment.of(host), repair);
    }
    return new ActiveFault(detail, extent, repair::repair);
  }
}
