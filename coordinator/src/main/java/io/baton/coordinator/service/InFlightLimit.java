package io.baton.coordinator.service;

import java.util.concurrent.TimeUnit;

/**
 * How many rounds may be in flight. A round costs the same whatever it carries, so one is best
 * while it is back soon, and what comes meanwhile fills the next. Where disks or the network are
 * slow another may follow each time that the newest has been on its way for a while.
 *
 * @param most never more than that
 * @param apartNanos how long after the newest another may follow
 */
public record InFlightLimit(int most, long apartNanos) {
  /** What a coordinator goes by. */
  public static final InFlightLimit USUAL = new InFlightLimit(8, TimeUnit.MILLISECONDS.toNanos(25));

  public InFlightLimit {
    if (most < 1 || apartNanos < 0) {
      throw new IllegalArgumentException(most + " rounds, " + apartNanos + " ns apart");
    }
  }
}
