package io.baton.simulation.platform;

/** The operations that faults can apply to a process and its machine. */
public interface SimMachine {
  SimProcess process();

  /** Pauses the process. */
  void pause(long nanos);

  /** Suspends the machine. */
  void suspend(long nanos);

  /** Kills the process immediately. */
  void crash();

  /** Restarts the process if it has exited. */
  void restart();
}
