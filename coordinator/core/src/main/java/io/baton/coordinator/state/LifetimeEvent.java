package io.baton.coordinator.state;

import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lifetime.Name;
import java.util.List;

/** An event by which unused names age or end. Available from feature level 4. */
public sealed interface LifetimeEvent extends Event {
  @Override
  default boolean isRecorded() {
    return false;
  }

  @Override
  default HistoryEventBuilder toHistoryEvent(ClusterState before) {
    throw new IllegalStateException(getClass().getSimpleName() + " is not part of the history");
  }

  /**
   * An hour has passed.
   *
   * @param unused the names that are not in use, with repetitions
   * @param jobs the records whose knowledge about their schedulers has changed
   */
  record Swept(List<Name> unused, List<JobState> jobs) implements LifetimeEvent {}

  /** A former member and its failure count are forgotten. */
  record MemberForgotten(String group, String member) implements LifetimeEvent {}

  /** A run record is reduced to its latest due time. */
  record JobRetired(JobState job, String reason, ChangeCause cause) implements LifetimeEvent {
    @Override
    public boolean isRecorded() {
      return true;
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.JOB_RETIRED)
          .group(job.group())
          .cause(cause)
          .detail("job", job.name())
          .detail("reason", reason);
    }
  }
}
