package io.baton.simulation.tracking;

import io.baton.coordinator.state.job.JobState;
import io.baton.simulation.node.SimJob;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Everything that happened to one job of one group, until its record or the group is deleted. */
public final class JobLedger {
  /** An attempt at a due time. The first one has the number 1. */
  public record Attempt(long dueMillis, int number) {}

  public final SimJob job;

  /** The attempts whose tasks started, by epoch. */
  public final NavigableMap<Long, Attempt> started = new TreeMap<>();

  /** The attempts whose tasks completed, whether or not the cluster learned of it. */
  public final Set<Attempt> completed = new HashSet<>();

  /** The attempts that the history reports as failed or interrupted. */
  public final Set<Attempt> reported = new HashSet<>();

  /** The due times that the history reports as missed. */
  public final Set<Long> missed = new HashSet<>();

  /** The due times that the record has shown as succeeded, and its epoch when it first did. */
  public final NavigableMap<Long, Long> succeeded = new TreeMap<>();

  /**
   * Whether the record has been far ahead of a leader's clock. Due times can then run out of order,
   * and the record expects the right one only after a member's request.
   */
  public boolean wasAhead;

  private JobState record;

  JobLedger(String group, SimJob job) {
    this.job = job;
    this.record = JobState.empty(group, job.name(), "");
  }

  /** Returns the run record after the latest round. */
  public JobState record() {
    return record;
  }

  void update(JobState current) {
    record = current;
    if (current.succeededDueMillis() != 0) {
      succeeded.putIfAbsent(current.succeededDueMillis(), current.last().epoch());
    }
  }

  @Override
  public String toString() {
    return "job " + job.name() + " of " + record.group();
  }
}
