package io.baton.simulation.invariant;

import io.baton.coordinator.raft.voters.BootstrapPolicy;

/**
 * Checks that a coordinator that has lost its disk, and has no order, bootstraps no cluster
 * (protocol rule 40). That cluster would grant the slots in which the old members still work.
 */
public final class LostDisksCreateNoCluster extends Invariant {
  /** Checks what a coordinator with an empty directory has decided. */
  public void check(String coordinator, BootstrapPolicy.Decision decision) {
    if (decision instanceof BootstrapPolicy.Decision.Bootstrap) {
      recordViolation(coordinator + " bootstraps a second cluster on an empty disk");
    }
  }
}
