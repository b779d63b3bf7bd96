package io.baton.simulation.invariant;

/**
 * Checks that a read sees at least the newest revision that was acknowledged before the read began
 * (guarantees 3 and 4: no stale responses and no lost acknowledgements).
 */
public final class NothingAcknowledgedIsLost extends Invariant {
  private long newest;

  public long newest() {
    return newest;
  }

  public void onAcknowledged(long revision) {
    newest = Math.max(newest, revision);
  }

  /**
   * Checks the result of a read.
   *
   * @param atLeast the newest acknowledged revision when the read began
   */
  public void onRead(String coordinatorId, long atLeast, long revision) {
    if (revision < atLeast) {
      recordViolation(
          coordinatorId
              + " read revision "
              + revision
              + " although revision "
              + atLeast
              + " had been acknowledged");
    }
    onAcknowledged(revision);
  }
}
