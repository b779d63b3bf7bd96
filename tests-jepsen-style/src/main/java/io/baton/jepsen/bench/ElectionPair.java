package io.baton.jepsen.bench;

/** What one of two candidates has at a time. */
public interface ElectionPair extends AutoCloseable {
  /** Moves it to the other; the nanoseconds from asking for that until the other has it. */
  long handOver() throws InterruptedException;

  @Override
  void close();
}
