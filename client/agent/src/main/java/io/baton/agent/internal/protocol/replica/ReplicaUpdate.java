package io.baton.agent.internal.protocol.replica;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a member has to report about replicated data.
 *
 * @param proposal the in-sync set that the coordinators have yet to confirm, or null
 */
public record ReplicaUpdate(ReplicaReport report, @Nullable InSyncSet proposal) {
  /**
   * Returns whether the update cannot wait for the next keepalive. Offsets alone can, unless the
   * coordinators are choosing a primary.
   */
  public boolean isUrgentAfter(@Nullable ReplicaUpdate previous, ReplicationView view) {
    return previous == null
        || (proposal != null && !Objects.equals(proposal, previous.proposal))
        || !report.differsOnlyInOffsets(previous.report)
        || (view.positionRequest() != 0 && !report.equals(previous.report));
  }
}
