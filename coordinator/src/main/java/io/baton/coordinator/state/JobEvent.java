package io.baton.coordinator.state;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.JobAttempt;
import io.baton.coordinator.state.model.JobState;

/**
 * A change to a run record that appears in the history. Claims and successes do not; see {@link
 * LockEvent.JobStored}.
 */
public sealed interface JobEvent extends Event {
  /** Reports a due time as missed. */
  record Missed(String group, String name, long dueMillis, String reason) implements JobEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return describe(HistoryEvent.Type.JOB_MISSED, group, name, dueMillis)
          .detail("reason", reason);
    }

    @Override
    public void applyTo(EventApplier applier) {
      applier.jobs().missed(this);
    }
  }

  /** Ends the running attempt of {@code job} as failed or interrupted. */
  record Unsuccessful(JobState job, JobAttempt.Result result) implements JobEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      HistoryEvent.Type type =
          result.status() == JobAttempt.Status.FAILED
              ? HistoryEvent.Type.JOB_FAILED
              : HistoryEvent.Type.JOB_INTERRUPTED;
      return describe(type, job.group(), job.name(), job.last().dueMillis())
          .member(job.last().member())
          .detail("attempt", Integer.toString(job.last().attempts()))
          .detail("reason", result.detail());
    }

    @Override
    public void applyTo(EventApplier applier) {
      applier.jobs().unsuccessful(this);
    }
  }

  /** Deletes a run record. */
  record Deleted(JobState job) implements JobEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return describe(
          HistoryEvent.Type.JOB_DELETED, job.group(), job.name(), job.last().dueMillis());
    }

    @Override
    public void applyTo(EventApplier applier) {
      applier.jobs().remove(job);
    }
  }

  private static HistoryEventBuilder describe(
      HistoryEvent.Type type, String group, String name, long dueMillis) {
    return HistoryEventBuilder.of(type)
        .group(group)
        .detail("job", name)
        .detail("due_millis", Long.toString(dueMillis));
  }
}
