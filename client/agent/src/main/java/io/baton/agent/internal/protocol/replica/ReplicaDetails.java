package io.baton.agent.internal.protocol.replica;

import io.baton.agent.replication.ReplicaOperations;
import java.util.Collections;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * The part of a {@link ReplicaReport} about replay, problems and operations.
 *
 * @param detachedForEpoch the epoch whose primary is now the only source of changes, or 0
 * @param nextSourceEpoch the latest epoch whose primary the service was about to follow, or 0
 * @param endedTask the revision of the last task that has ended, or 0
 * @param taskError why that task failed, or an empty string
 */
public record ReplicaDetails(
    OptionalLong appliedOffset,
    String replayProblem,
    String warning,
    String restartReason,
    Set<ReplicaOperations.Kind> operations,
    long detachedForEpoch,
    long nextSourceEpoch,
    long endedTask,
    String taskError,
    ReplicaActivity activity) {
  public ReplicaDetails {
    operations = Collections.unmodifiableSet(new TreeSet<>(operations));
  }

  /** Returns the details without what changes with every write. */
  ReplicaDetails withoutOffset() {
    return new ReplicaDetails(
        OptionalLong.empty(),
        replayProblem,
        warning,
        restartReason,
        operations,
        detachedForEpoch,
        nextSourceEpoch,
        endedTask,
        taskError,
        activity);
  }
}
