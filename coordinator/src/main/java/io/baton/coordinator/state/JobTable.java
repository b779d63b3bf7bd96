package io.baton.coordinator.state;

import io.baton.coordinator.state.model.JobAttempt;
import io.baton.coordinator.state.model.JobState;
import io.baton.coordinator.state.model.LockClaimState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the run records of jobs, indexed by name and by deadline. The apply thread owns the table,
 * and other threads read it only through queries.
 */
public final class JobTable {
  private final TreeMap<String, TreeMap<String, JobState>> byGroup = new TreeMap<>();
  private final TreeSet<JobState> byDeadline =
      new TreeSet<>(
          Comparator.comparingLong(JobState::deadlineMillis)
              .thenComparing(JobState::group)
              .thenComparing(JobState::name));
  private final TreeMap<String, Count> counts = new TreeMap<>();
  private final AccountUsage usage = new AccountUsage();
  private int size;

  /** The number of records in a group: in total, by the outcome of the latest run, and overdue. */
  public record Count(int all, int running, int failed, int interrupted, int overdue) {
    public static final Count NONE = new Count(0, 0, 0, 0, 0);

    private Count plus(JobState job, int delta) {
      JobAttempt.Status status = job.last().status();
      return new Count(
          all + delta,
          running + (status == JobAttempt.Status.RUNNING ? delta : 0),
          failed + (status == JobAttempt.Status.FAILED ? delta : 0),
          interrupted + (status == JobAttempt.Status.INTERRUPTED ? delta : 0),
          overdue + (job.isOverdue() ? delta : 0));
    }
  }

  JobTable() {}

  /** Returns the number of records by account. */
  public AccountUsage usage() {
    return usage;
  }

  /** Returns the number of records in the cluster. */
  public int size() {
    return size;
  }

  /** Returns the counts of a group, without scanning its records. */
  public Count count(String group) {
    return counts.getOrDefault(group, Count.NONE);
  }

  /** Returns all records, ordered by group and name. */
  public Stream<JobState> all() {
    return byGroup.values().stream().flatMap(jobs -> jobs.values().stream());
  }

  /** Returns the records of a group by name. */
  public NavigableMap<String, JobState> in(String group) {
    var jobs = byGroup.get(group);
    return jobs == null
        ? Collections.emptyNavigableMap()
        : Collections.unmodifiableNavigableMap(jobs);
  }

  /** Returns the record of a job, or null if there is none. */
  public @Nullable JobState get(String group, String name) {
    return in(group).get(name);
  }

  /** Returns the job that is running under the claim, or null if there is none. */
  public @Nullable JobState runningUnder(LockClaimState claim) {
    JobState job = get(claim.group(), claim.name());
    return job != null && job.last().isRunning() && job.last().epoch() == claim.epoch()
        ? job
        : null;
  }

  /**
   * Returns up to {@code limit} jobs whose expected due time is to be reported as missed, oldest
   * first.
   */
  public List<JobState> pastDeadline(long nowMillis, int limit) {
    List<JobState> late = new ArrayList<>();
    for (JobState job : byDeadline) {
      if (job.deadlineMillis() >= nowMillis || late.size() == limit) {
        break;
      }
      late.add(job);
    }
    return late;
  }

  void put(JobState job) {
    unindex(byGroup.computeIfAbsent(job.group(), group -> new TreeMap<>()).put(job.name(), job));
    adjustCounts(job, 1);
    if (job.awaitsRun()) {
      byDeadline.add(job);
    }
  }

  void remove(JobState job) {
    byGroup.computeIfPresent(
        job.group(),
        (group, jobs) -> {
          unindex(jobs.remove(job.name()));
          return jobs.isEmpty() ? null : jobs;
        });
  }

  private void unindex(@Nullable JobState job) {
    if (job != null) {
      adjustCounts(job, -1);
      byDeadline.remove(job);
    }
  }

  private void adjustCounts(JobState job, int delta) {
    size += delta;
    usage.add(job.account(), delta);
    Count updated = count(job.group()).plus(job, delta);
    counts.compute(job.group(), (group, any) -> updated.all() == 0 ? null : updated);
  }
}
