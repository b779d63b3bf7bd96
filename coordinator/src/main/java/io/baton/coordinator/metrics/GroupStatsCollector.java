package io.baton.coordinator.metrics;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * The figures of all groups, but for those that are being deleted. They are read a page at a time,
 * so they are not all of one revision. Pure; one thread at a time.
 */
final class GroupStatsCollector {
  /** Groups, members and slots that one page looks at: about a millisecond's worth. */
  static final int PAGE = 2_000;

  /** For as long as this a failover is a reason to show a group; the alert for it is shorter. */
  private static final long RECENT_MILLIS = TimeUnit.MINUTES.toMillis(15);

  private final HandoverCounters handovers;
  private final List<GroupStats> groups = new ArrayList<>();
  private String after = "";

  GroupStatsCollector(HandoverCounters handovers) {
    this.handovers = handovers;
  }

  /** Reads the next page, of one group at least; whether that was the last. Core thread. */
  boolean readPage(ClusterState state) {
    int looked = 0;
    for (Group group : state.groups().tailMap(after + '\0').values()) {
      if (looked >= PAGE) {
        return false;
      }
      after = group.info().name();
      looked += 1 + group.members().size() + group.slots().size();
      if (!group.info().deleting()) {
        groups.add(GroupStats.of(state, group, handovers.of(after)));
      }
    }
    return true;
  }

  int size() {
    return groups.size();
  }

  long count(Predicate<GroupStats> which) {
    return groups.stream().filter(which).count();
  }

  long sum(ToIntFunction<GroupStats> figure) {
    return groups.stream().mapToLong(figure::applyAsInt).sum();
  }

  /** So many at most: those that need an operator most, and among equals the first by name. */
  List<GroupStats> mostUrgent(int most, long nowMillis) {
    return groups.stream()
        .sorted(Comparator.comparing(group -> urgency(group, nowMillis)))
        .limit(most)
        .toList();
  }

  private enum Urgency {
    WITHOUT_ACTIVE,
    FLAPPING,
    SLOTS_WITHOUT_ACTIVE,
    FAILED_OVER,
    HANDOVER_WAITING,
    WITHOUT_STANDBY,
    PAUSED,
    WELL
  }

  private static Urgency urgency(GroupStats group, long nowMillis) {
    if (group.active() == 0 && !group.paused()) {
      return Urgency.WITHOUT_ACTIVE;
    }
    if (group.flapping()) {
      return Urgency.FLAPPING;
    }
    if (group.active() < group.slots() && !group.paused()) {
      return Urgency.SLOTS_WITHOUT_ACTIVE;
    }
    long last = group.failovers().lastMillis();
    if (last != 0 && nowMillis - last < RECENT_MILLIS) {
      return Urgency.FAILED_OVER;
    }
    if (group.waiting() > 0) {
      return Urgency.HANDOVER_WAITING;
    }
    if (group.standbys() == 0 && group.active() > 0) {
      return Urgency.WITHOUT_STANDBY;
    }
    return group.paused() ? Urgency.PAUSED : Urgency.WELL;
  }
}
