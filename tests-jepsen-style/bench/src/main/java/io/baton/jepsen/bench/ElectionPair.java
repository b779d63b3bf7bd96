package io.baton.jepsen.bench;

/** Two candidates in one election, of which one is elected at a time. */
public interface ElectionPair extends AutoCloseable {
  /**
   * Hands over to the other candidate, and returns the nanoseconds from the request until that
   * candidate is elected.
   */
  long handOver() throws InterruptedException;

  @Override
  void close();
}
