package io.baton.coordinator.state.job;

import io.baton.coordinator.state.AccountUsage;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the run records of jobs, indexed by name and by deadline. The apply thread owns the table,
 * and other threads read it only through queries.
 */
public final class JobTable {
  private final TreeMap<String, TreeMap<String, JobState>> byGroup = new TreeMap<>();
  private final NavigableSet<JobState> byDeadline = orderedBy(JobState::deadlineMillis);
  private final NavigableSet<JobState> byReview = orderedBy(JobReview::nextMillis);
  private final NavigableSet<JobState> byHorizon = orderedBy(JobReview::horizonMillis);
  private final NameIndex openRequests = new NameIndex();
  private final NameIndex toReread = new NameIndex();
  private final TreeMap<String, Count> counts = new TreeMap<>();
  private final AccountUsage usage = new AccountUsage();
  private int size;

  /**
   * The number of records in a group.
   *
   * @param problems the number of records with each problem that occurs
   */
  public record Count(int all, int running, Map<JobState.Problem, Integer> problems) {
    public static final Count NONE = new Count(0, 0, Map.of());

    private Count plus(JobState job, int delta) {
      Map<JobState.Problem, Integer> next = new EnumMap<>(JobState.Problem.class);
      next.putAll(problems);
      job.problems().forEach(each -> next.merge(each, delta, (a, b) -> a + b == 0 ? null : a + b));
      return new Count(
          all + delta,
          running + (job.current().isRunning() ? delta : 0),
          Collections.unmodifiableMap(next));
    }
  }

  /** The names of some jobs, by group. */
  private final class NameIndex {
    private final TreeMap<String, TreeSet<String>> names = new TreeMap<>();

    void add(JobState job) {
      names.computeIfAbsent(job.group(), group -> new TreeSet<>()).add(job.name());
    }

    void remove(JobState job) {
      TreeSet<String> inGroup = names.get(job.group());
      if (inGroup != null && inGroup.remove(job.name()) && inGroup.isEmpty()) {
        names.remove(job.group());
      }
    }

    Stream<JobState> jobsIn(String group) {
      TreeSet<String> inGroup = names.get(group);
      return inGroup == null ? Stream.empty() : inGroup.stream().map(in(group)::get);
    }
  }

  public JobTable() {}

  private static NavigableSet<JobState> orderedBy(ToLongFunction<JobState> millis) {
    return new TreeSet<>(
        Comparator.comparingLong(millis)
            .thenComparing(JobState::group)
            .thenComparing(JobState::name));
  }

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
    return job != null && job.current().isRunning() && job.current().epoch() == claim.epoch()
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

  /** Returns up to {@code limit} jobs that {@link JobReview} would change at the given time. */
  public List<JobState> toReview(long nowMillis, int limit) {
    Set<JobState> due = new LinkedHashSet<>();
    for (JobState job : byReview) {
      if (JobReview.nextMillis(job) >= nowMillis || due.size() == limit) {
        break;
      }
      due.add(job);
    }
    for (JobState job : byHorizon.descendingSet()) {
      if (!JobReview.isAhead(JobReview.horizonMillis(job), nowMillis) || due.size() == limit) {
        break;
      }
      due.add(job);
    }
    return List.copyOf(due);
  }

  /** Returns the number of the group's requested runs that are pending or running. */
  public long countOpenRequests(String group) {
    return openRequests.jobsIn(group).count();
  }

  /**
   * Returns the names of the group's jobs that members should read although no due time has come:
   * those with a pending request, and some that {@linkplain JobState#needsRereading need it}
   * otherwise.
   */
  public List<String> toAnnounce(String group) {
    return Stream.concat(
            openRequests.jobsIn(group).filter(job -> job.control().isRequestPending()),
            toReread.jobsIn(group).limit(StateLimits.MAX_REQUESTED_JOBS))
        .map(JobState::name)
        .distinct()
        .toList();
  }

  /** Returns how many recent runs a record keeps. Fewer are kept if there are many records. */
  public int runsKept(ClusterInfo cluster) {
    int share = StateLimits.SHARED_RECENT_RUNS / Math.max(1, size);
    return !cluster.has(ReplayRule.JOB_RUN_HISTORY)
        ? 0
        : Math.max(1, Math.min(StateLimits.MAX_RECENT_RUNS, share));
  }

  public void put(JobState job) {
    unindex(byGroup.computeIfAbsent(job.group(), group -> new TreeMap<>()).put(job.name(), job));
    adjustCounts(job, 1);
    if (job.awaitsRun()) {
      byDeadline.add(job);
    }
    if (JobReview.nextMillis(job) != JobReview.NEVER) {
      byReview.add(job);
    }
    byHorizon.add(job);
    if (job.control().hasOpenRequest()) {
      openRequests.add(job);
    }
    if (job.needsRereading()) {
      toReread.add(job);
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
      byReview.remove(job);
      byHorizon.remove(job);
      openRequests.remove(job);
      toReread.remove(job);
    }
  }

  private void adjustCounts(JobState job, int delta) {
    size += delta;
    usage.add(job.account(), delta);
    Count updated = count(job.group()).plus(job, delta);
    counts.compute(job.group(), (group, any) -> updated.all() == 0 ? null : updated);
  }
}
