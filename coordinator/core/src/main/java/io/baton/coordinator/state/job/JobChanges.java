package io.baton.coordinator.state.job;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.LifetimeChanges;
import io.baton.coordinator.state.RoundChanges;
import io.baton.coordinator.state.lock.LockClaimState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Applies changes to run records during one round. */
public final class JobChanges {
  private final ClusterState state;
  private final RoundChanges changes;
  private final LifetimeChanges lifetimes;
  private final List<EndedClaim> endedClaims = new ArrayList<>();

  private record EndedClaim(LockClaimState claim, String reason) {}

  public JobChanges(ClusterState state, RoundChanges changes, LifetimeChanges lifetimes) {
    this.state = state;
    this.changes = changes;
    this.lifetimes = lifetimes;
  }

  public void apply(JobEvent event) {
    switch (event) {
      case JobEvent.Missed e -> missed(e);
      case JobEvent.Unsuccessful e -> unsuccessful(e);
      case JobEvent.Deleted e -> remove(e.job());
      case JobEvent.Noted _ -> {}
    }
  }

  private void missed(JobEvent.Missed event) {
    put(
        Objects.requireNonNull(state.jobs().get(event.group(), event.name()))
            .missed(event.dueMillis()));
  }

  private void unsuccessful(JobEvent.Unsuccessful event) {
    put(
        event
            .job()
            .ended(event.result(), changes.atMillis(), state.jobs().runsKept(state.cluster())));
  }

  /**
   * Notes the end of a claim, which interrupts its run unless the same command records a result.
   */
  public void claimEnded(LockClaimState claim, String reason) {
    endedClaims.add(new EndedClaim(claim, reason));
  }

  /**
   * Returns the events for runs that lost their claims without a result. They are applied after the
   * command's own events, whose revisions its decider may have predicted.
   */
  public List<Event> takeInterruptions() {
    List<Event> events = new ArrayList<>();
    for (EndedClaim ended : endedClaims) {
      JobState job = state.jobs().runningUnder(ended.claim());
      if (job != null) {
        events.add(new JobEvent.Unsuccessful(job, JobAttempt.Result.interrupted(ended.reason())));
      }
    }
    endedClaims.clear();
    return events;
  }

  public void put(JobState job) {
    JobState before = state.jobs().get(job.group(), job.name());
    state.jobs().put(job);
    lifetimes.onJobStored(job);
    changes.touch(job.key());
    if (before != null
        && (job.control().isRequestPending() != before.control().isRequestPending()
            || job.needsRereading() != before.needsRereading())) {
      announce(job.group());
    }
  }

  /** Has {@link JobTable#toAnnounce} sent to the group's members, as part of their assignments. */
  private void announce(String name) {
    Group group = state.group(name);
    if (group != null) {
      group.members().values().forEach(each -> changes.markAssignmentChanged(each.session(), name));
    }
  }

  public void remove(JobState job) {
    state.jobs().remove(job);
    changes.touch(job.key());
    if (job.control().isRequestPending() || job.needsRereading()) {
      announce(job.group());
    }
  }

  public void removeAll(String group) {
    List.copyOf(state.jobs().in(group).values()).forEach(this::remove);
    lifetimes.onGroupRemoved(group);
  }
}
