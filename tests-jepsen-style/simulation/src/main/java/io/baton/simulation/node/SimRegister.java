package io.baton.simulation.node;

/** A fenced resource, which rejects a write whose epoch is lower than one it has already seen. */
public final class SimRegister {
  private long highest;

  /** Attempts a write, and returns whether it was accepted. */
  public boolean write(long epoch) {
    if (epoch < highest) {
      return false;
    }
    highest = epoch;
    return true;
  }
}
