package io.baton.simulation;

/** Receives a line for each event in a run. */
@FunctionalInterface
public interface SimulationTrace {
  /** Discards all lines. */
  SimulationTrace OFF = (atNanos, source, message) -> {};

  /** Records one event, with its true (simulated) time. */
  void line(long atNanos, String source, String message);
}
