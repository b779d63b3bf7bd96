package io.baton.agent;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A non-blocking variant of {@link ShardListener}, with the same guarantees. A call counts as
 * returned when its stage completes, and as failed if the stage completes exceptionally. A stage
 * cannot be interrupted, so if it overruns its lease, the agent goes straight to the {@link
 * EmergencyHook}.
 */
public interface AsyncShardListener {
  /**
   * Starts serving the given slots.
   *
   * @param leases one valid lease per slot
   * @return a stage that completes when the slots are being served
   * @throws Exception if the slots cannot be served; see {@link ShardListener#onAssigned}
   */
  CompletionStage<?> onAssigned(List<Lease> leases) throws Exception;

  /**
   * Stops serving the given slots.
   *
   * @param leases the leases that have ended
   * @param cause why the leases have ended
   * @return a stage that completes when all work for the slots has stopped
   * @throws Exception if the work did not stop cleanly; see {@link ShardListener#onRevoked}
   */
  CompletionStage<?> onRevoked(List<Lease> leases, Cause cause) throws Exception;
}
