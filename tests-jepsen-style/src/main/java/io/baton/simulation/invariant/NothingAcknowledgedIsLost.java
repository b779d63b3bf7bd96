package io.baton.simulation.invariant;

/**
 * Promises 3 and 4: what was answered is in every later answer. A read sees at least the newest
 * revision answered before.
 */
public final class NothingAcknowledgedIsLost extends Invariant {
  private long newest;

  public long newest() {
    return newest;
  }

  public void answered(long revision) {
    newest = Math.max(newest, revision);
  }

  /** A read that began when {@code atLeast} was the newest answer. */
  public void read(String by, long atLeast, long revision) {
    if (revision < atLeast) {
      violated(by + " read revision " + revision + " although " + atLeast + " had been answered");
    }
    answered(revision);
  }
}
