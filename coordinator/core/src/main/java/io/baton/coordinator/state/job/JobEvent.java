package io.baton.coordinator.state.job;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.HistoryEventBuilder;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.Map;

/**
 * A change to a run record that appears in the history. Claims and successes do not; see {@code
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
  }

  /** Ends the running attempt of {@code job} as failed or interrupted. */
  record Unsuccessful(JobState job, JobAttempt.Result result) implements JobEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      HistoryEvent.Type type =
          result.status() == JobAttempt.Status.FAILED
              ? HistoryEvent.Type.JOB_FAILED
              : HistoryEvent.Type.JOB_INTERRUPTED;
      boolean detailed = before.cluster().has(ReplayRule.JOB_RUN_HISTORY);
      return describe(type, job.group(), job.name(), job.current().dueMillis())
          .member(job.current().member())
          .detail("attempt", Integer.toString(job.current().attempts()))
          .detail("requested", job.isRunningRequest() ? "true" : "")
          .detail("not_started", detailed && result.neverBegan() ? "true" : "")
          .detail("reason", result.detail());
    }

    /** Of the attempts at one due time that never begin, only the first appears in the history. */
    @Override
    public boolean isRecorded() {
      return !result.neverBegan()
          || !job.supervision().runs().isWithdrawn(job.current().dueMillis());
    }
  }

  /** Deletes a run record. */
  record Deleted(JobState job) implements JobEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return describe(
          HistoryEvent.Type.JOB_DELETED, job.group(), job.name(), job.last().dueMillis());
    }
  }

  /**
   * Describes a change that a {@code LockEvent.JobStored} of the same decision makes.
   *
   * @param member the member concerned, or empty
   */
  record Noted(HistoryEvent.Type type, JobState job, String member, Map<String, String> details)
      implements JobEvent {
    /** Creates an event about the job as a whole. */
    public Noted(HistoryEvent.Type type, JobState job) {
      this(type, job, "", Map.of());
    }

    /** Creates an event about one due time. */
    public Noted(HistoryEvent.Type type, JobState job, String member, long dueMillis) {
      this(type, job, member, Map.of("due_millis", Long.toString(dueMillis)));
    }

    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      HistoryEventBuilder event =
          HistoryEventBuilder.of(type).group(job.group()).member(member).detail("job", job.name());
      details.forEach(event::detail);
      return event;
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
