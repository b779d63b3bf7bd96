package io.baton.example;

/** Receives the heartbeats and failures of a work loop. */
interface LoopMonitor {
  /** Records one iteration of the loop. It is called on every iteration, so it must be fast. */
  void heartbeat();

  /** Reports that the loop has terminated unexpectedly, so the lease must move to another node. */
  void onFailure();
}
