package io.baton.coordinator.metrics;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.job.JobTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Collects the statistics of all groups, except those being deleted. Groups are read one page at a
 * time, so the results may span several revisions. Performs no I/O and is not thread-safe.
 */
final class GroupStatsCollector {
  /** The number of groups, members and slots per page, which is about one millisecond of work. */
  static final int PAGE_SIZE = 2_000;

  /**
   * How long a failover, an incident or a job's problem raises a group's priority for having its
   * own series. The alerts cover a shorter period.
   */
  static final long RECENT_MILLIS = TimeUnit.MINUTES.toMillis(15);

  private final HandoverCounters handovers;
  private final List<GroupStats> groups = new ArrayList<>();
  private final List<JobStats> jobs = new ArrayList<>();
  private String lastGroupName = "";
  private int visited;

  GroupStatsCollector(HandoverCounters handovers) {
    this.handovers = handovers;
  }

  /**
   * Reads the next page, which contains at least one group, and returns whether it was the last.
   * Must be called on the core thread.
   */
  boolean readPage(ClusterState state) {
    int pageEnd = visited + PAGE_SIZE;
    for (Group group : state.groups().tailMap(lastGroupName + '\0').values()) {
      if (visited >= pageEnd) {
        return false;
      }
      lastGroupName = group.info().name();
      visited += 1 + group.members().size() + group.slots().size();
      if (!group.info().deleting()) {
        groups.add(GroupStats.of(state, group, handovers.failoversOf(lastGroupName)));
        readJobs(state, lastGroupName);
      }
    }
    return true;
  }

  private void readJobs(ClusterState state, String group) {
    JobTable.Count count = state.jobs().count(group);
    if (count.all() > 0) {
      jobs.add(new JobStats(group, count, handovers.jobs().reportedMillisOf(group)));
    }
  }

  /** Returns the statistics of the groups that have jobs, ordered by name. */
  List<JobStats> jobs() {
    return List.copyOf(jobs);
  }

  /** Returns the number of groups, members and slots that have been read. */
  int visited() {
    return visited;
  }

  int size() {
    return groups.size();
  }

  long count(Predicate<GroupStats> filter) {
    return groups.stream().filter(filter).count();
  }

  long sum(ToIntFunction<GroupStats> metric) {
    return groups.stream().mapToLong(metric::applyAsInt).sum();
  }

  /**
   * Returns at most {@code limit} groups, starting with those that most need an operator's
   * attention. Ties are ordered by name.
   */
  List<GroupStats> mostUrgent(int limit, long nowMillis) {
    return groups.stream()
        .sorted(Comparator.comparing(group -> urgency(group, nowMillis)))
        .limit(limit)
        .toList();
  }

  private enum Urgency {
    WITHOUT_ACTIVE,
    NEEDS_OPERATOR,
    SLOTS_WITHOUT_ACTIVE,
    FAILED_OVER,
    HANDOVER_WAITING,
    WITHOUT_STANDBY,
    REPLICATION_PROBLEM,
    PAUSED,
    HEALTHY
  }

  private static Urgency urgency(GroupStats group, long nowMillis) {
    if ((group.lacksActive() || group.isNotWorking()) && !group.paused()) {
      return Urgency.WITHOUT_ACTIVE;
    }
    if (group.flapping() || group.crossZoneWaits() > 0) {
      return Urgency.NEEDS_OPERATOR;
    }
    if (group.active() < group.slots() && !group.paused()) {
      return Urgency.SLOTS_WITHOUT_ACTIVE;
    }
    long last = group.failovers().lastMillis();
    if ((last != 0 && nowMillis - last < RECENT_MILLIS)
        || group.incident().filter(i -> i.lastedBeyond(nowMillis - RECENT_MILLIS)).isPresent()) {
      return Urgency.FAILED_OVER;
    }
    if (group.waiting() > 0) {
      return Urgency.HANDOVER_WAITING;
    }
    if (group.standbys() == 0 && group.active() > 0) {
      return Urgency.WITHOUT_STANDBY;
    }
    if (group.replication().filter(ReplicationStats::isDegraded).isPresent()) {
      return Urgency.REPLICATION_PROBLEM;
    }
    return group.paused() ? Urgency.PAUSED : Urgency.HEALTHY;
  }
}
