package io.baton.coordinator.state.incident;

import io.baton.coordinator.state.model.Entity;

/**
 * When the log last made progress, and the latest time in which it made none. While a session
 * exists, the leader proposes a round at least every 1.25 s (protocol rule 3), so a longer interval
 * between two rounds is an outage of the coordinators. Times are on the leader's wall clock.
 */
public record Availability(long lastRoundMillis, long outageFromMillis, long outageToMillis)
    implements Entity {
  public static final Availability NONE = new Availability(0, 0, 0);
  public static final Key KEY = new Key(Kind.AVAILABILITY, "", "", 0);

  private static final long MAX_INTERVAL_MILLIS = 2_000;

  /** For this long after an outage, leases still end because of it. */
  private static final long AFTERMATH_MILLIS = 30_000;

  /** Returns the availability after another round. */
  public Availability afterRound(long atMillis, boolean hasSessions) {
    long interval = atMillis - lastRoundMillis;
    if (outageToMillis - atMillis > MAX_INTERVAL_MILLIS) {
      // No outage ends in the future: the clock had jumped ahead, and has been corrected.
      return new Availability(atMillis, 0, 0);
    } else if (!hasSessions || lastRoundMillis == 0 || interval <= MAX_INTERVAL_MILLIS) {
      return new Availability(atMillis, outageFromMillis, outageToMillis);
    } else if (lastRoundMillis == outageToMillis) {
      return new Availability(atMillis, outageFromMillis, atMillis);
    }
    boolean minor = interval < outageMillis() && atMillis - outageToMillis < AFTERMATH_MILLIS;
    return minor
        ? new Availability(atMillis, outageFromMillis, outageToMillis)
        : new Availability(atMillis, lastRoundMillis, atMillis);
  }

  /** Returns whether the outage explains the end of a lease whose holder last worked then. */
  boolean explains(long lastWorkedMillis, long ttlMillis) {
    long half = ttlMillis / 2;
    return outageMillis() >= half
        && lastWorkedMillis >= outageFromMillis - Math.max(half, MAX_INTERVAL_MILLIS)
        && lastWorkedMillis <= outageToMillis + half;
  }

  private long outageMillis() {
    return outageToMillis - outageFromMillis;
  }

  @Override
  public Key key() {
    return KEY;
  }
}
