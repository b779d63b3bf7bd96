package io.baton.coordinator.state.replica;

import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link ReplicaReport} that feature level 4 adds.
 *
 * @param appliedOffset how much of the log a reader sees, or empty if that is the whole log
 * @param replayProblem why the copy does not apply its log, or empty
 * @param warning a problem of the service that needs an operator, or empty
 * @param restartReason why the service needs a restart, or empty
 * @param detaches whether the service can stop receiving the log
 * @param detachedForEpoch the epoch whose primary is now the only source of changes, or 0
 * @param nextSourceEpoch the latest epoch whose primary the service was about to follow, or 0
 * @param endedTask the revision of the last task that has ended, or 0
 * @param taskError why that task failed, or empty
 * @param reportedActivity null if the agent or the cluster is below feature level 5
 */
public record ReplicaDetails(
    OptionalLong appliedOffset,
    String replayProblem,
    String warning,
    String restartReason,
    boolean detaches,
    long detachedForEpoch,
    long nextSourceEpoch,
    List<ReplicaTask.Kind> supportedTasks,
    long endedTask,
    String taskError,
    @Nullable ReplicaActivity reportedActivity) {
  /** The details of a service that has none of the optional abilities. */
  public static final ReplicaDetails NONE =
      new ReplicaDetails(OptionalLong.empty(), "", "", "", false, 0, 0, List.of(), 0, "", null);

  public ReplicaDetails {
    supportedTasks = supportedTasks.stream().distinct().sorted().toList();
  }

  /** Returns the activity, with defaults if there is none. */
  public ReplicaActivity activity() {
    return Objects.requireNonNullElse(reportedActivity, ReplicaActivity.NONE);
  }

  public ReplicaDetails detachedFor(long epoch) {
    return with(epoch, reportedActivity);
  }

  private ReplicaDetails with(long epoch, @Nullable ReplicaActivity activity) {
    return new ReplicaDetails(
        appliedOffset,
        replayProblem,
        warning,
        restartReason,
        detaches,
        epoch,
        nextSourceEpoch,
        supportedTasks,
        endedTask,
        taskError,
        activity);
  }
}
