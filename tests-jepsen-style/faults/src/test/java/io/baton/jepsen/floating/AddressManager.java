package io.baton.jepsen.floating;

import java.util.List;

/**
 * The system that moves the addresses between the machines of a {@link ProbedNetwork}. One thread
 * controls it.
 */
interface AddressManager {
  /** Starts whatever is not running, as a service manager would. Does not wait. */
  void startMissing();

  /**
   * Waits until the system is ready for the next fault, and returns the holder of the addresses.
   */
  int awaitSettled() throws InterruptedException;

  /** Begins a planned handover. The system may choose another target. */
  void switchover(int holder, int target);

  /** Returns the process that sets the addresses. */
  ProcessHandle supervisor(int machine) throws InterruptedException;

  /** Returns the process that reacts to the supervisor's death. */
  ProcessHandle guard(int machine) throws InterruptedException;

  /** Returns the machines whose coordinators can be failed, beginning with the leader. */
  List<Integer> coordinators(int holder) throws InterruptedException;

  List<ProcessHandle> coordinatorProcesses(int machine) throws InterruptedException;
}
