package io.baton.simulation.node;

/** A resource that fences: it refuses a writer whose epoch is older than one it has seen. */
public final class SimRegister {
  private long highest;

  /** Whether the write was accepted. */
  public boolean write(long epoch) {
    if (epoch < highest) {
      return false;
    }
    highest = epoch;
    return true;
  }
}
