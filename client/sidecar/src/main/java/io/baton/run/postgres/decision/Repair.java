package io.baton.run.postgres.decision;

import java.util.Locale;

/** What the data of a stopped replica needs before it can follow its primary. */
public enum Repair {
  NONE,
  /** Erases an incomplete record. The copy loses nothing, and keeps its data ID. */
  TRIM,
  REWIND,
  CLONE;

  /**
   * Chooses the repair. Only evidence leads to one.
   *
   * @param request what {@link #request} returned while the server was running, or empty
   * @param epoch the epoch of the primary's lease. A request for another primary does not count
   * @param offset how far the data files have advanced
   */
  public static Repair choose(
      String request, String epoch, LocalTimelines local, long offset, PrimaryState primary) {
    if (request.equals(CLONE.request(epoch)) || local.firstCollision(primary).isPresent()) {
      return CLONE;
    }
    if (request.equals(REWIND.request(epoch)) || local.hasDiverged(offset, primary)) {
      return REWIND;
    }
    return request.equals(TRIM.request(epoch)) ? TRIM : NONE;
  }

  /** Returns whether the repair can discard writes. */
  public boolean replacesData() {
    return this == REWIND || this == CLONE;
  }

  /** Returns the text that records the need for this repair. */
  public String request(String epoch) {
    return this + " " + epoch;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
