package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.GroupStates.Summary;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.stream.SessionTiming;
import io.baton.agent.internal.protocol.time.LeaseDurations;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Renews the <em>steady</em> groups: those in which a renewal changes nothing but the deadline (see
 * {@link GroupMemberState#isSteady}). Groups with the same timing form a <em>cohort</em>, which
 * receives each acknowledgement once.
 *
 * <p>Other threads read the deadlines of leases, so those move at once. A membership's own deadline
 * is out of date until it <em>catches up</em> with the cohort's latest acknowledgement. {@link
 * #remove} does that, and must precede every change of a group and every use of its deadline.
 */
final class SteadyGroups {
  private record Kind(
      long ttlMillis, boolean holdsLease, boolean idle, @Nullable SessionTiming timing) {}

  private record Entry(Cohort cohort, Coverage coverage, List<LeaseLifecycle> leases) {}

  private static final class Cohort {
    final Kind kind;
    final SequencedMap<GroupMemberState, Entry> members = new LinkedHashMap<>();
    Summary summary = Summary.OF_NO_GROUP;

    /** No member's deadline is earlier. */
    long deadline = NanoTimes.NEVER;

    /** The send time of the acknowledgement with which the members have yet to catch up. */
    long sentAt = NanoTimes.DISTANT_PAST;

    @Nullable Ticket ticket;

    Cohort(Kind kind) {
      this.kind = kind;
    }

    void include(GroupMemberState member) {
      summary = summary.with(Summary.of(member));
      deadline = Math.min(deadline, member.deadline());
    }

    void catchUp(GroupMemberState member, Entry entry) {
      if (sentAt != NanoTimes.DISTANT_PAST) {
        member.changes().onRenewed(entry.coverage(), ticket, sentAt);
      }
    }
  }

  private final LeaseDurations durations;
  private final Map<Kind, Cohort> cohorts = new LinkedHashMap<>();
  private final Map<GroupMemberState, Entry> entries = new HashMap<>();

  SteadyGroups(LeaseDurations durations) {
    this.durations = durations;
  }

  /** Adds a steady group, which the latest acknowledgement has covered with the given entry. */
  void add(GroupMemberState member, Coverage coverage) {
    Summary own = Summary.of(member);
    Kind kind = new Kind(coverage.ttlMillis(), own.holdsLease(), own.idle(), own.timing());
    Cohort cohort = cohorts.computeIfAbsent(kind, Cohort::new);
    Entry entry = new Entry(cohort, coverage, List.copyOf(member.leases()));
    cohort.include(member);
    entries.put(member, entry);
    cohort.members.put(member, entry);
  }

  /** Lets a group catch up, and removes it. Does nothing if it is not steady. */
  void remove(GroupMemberState member) {
    Entry entry = entries.get(member);
    if (entry != null) {
      Cohort cohort = entry.cohort();
      cohort.catchUp(member, entry);
      cohort.members.remove(member);
      entries.remove(member);
      if (cohort.members.isEmpty()) {
        cohorts.remove(cohort.kind);
      }
    }
  }

  boolean contains(GroupMemberState member) {
    return entries.containsKey(member);
  }

  /**
   * Applies an acknowledgement that covers every steady group as before. The groups whose deadline
   * has passed must have been removed.
   */
  void renew(long sentAt, @Nullable Ticket ticket) {
    for (Cohort cohort : cohorts.values()) {
      long deadline = durations.deadline(sentAt, cohort.kind.ttlMillis());
      cohort.sentAt = sentAt;
      cohort.ticket = ticket;
      cohort.deadline = Math.max(cohort.deadline, deadline);
      if (cohort.kind.holdsLease()) {
        cohort.members.forEach((_, entry) -> extend(entry.leases(), deadline));
      }
      Map.Entry<GroupMemberState, Entry> any = cohort.members.firstEntry();
      if (any != null) {
        cohort.catchUp(any.getKey(), any.getValue());
        cohort.summary = Summary.of(any.getKey());
      }
    }
  }

  private static void extend(List<LeaseLifecycle> leases, long deadline) {
    for (int i = 0; i < leases.size(); i++) { // an iterator would allocate
      leases.get(i).extendTo(deadline);
    }
  }

  /** Lets all groups catch up, so that their memberships can be extended one by one. */
  void catchUp() {
    for (Cohort cohort : cohorts.values()) {
      cohort.members.forEach(cohort::catchUp);
      cohort.sentAt = NanoTimes.DISTANT_PAST;
    }
  }

  /** Adopts the deadlines of the memberships, which must have caught up. */
  void onExtended() {
    for (Cohort cohort : cohorts.values()) {
      Cohort recounted = new Cohort(cohort.kind);
      cohort.members.forEach((member, entry) -> {
        extend(entry.leases(), member.deadline());
        recounted.include(member);
      });
      cohort.summary = recounted.summary;
      cohort.deadline = recounted.deadline;
    }
  }

  /** Returns the groups whose deadline may have passed. */
  List<GroupMemberState> due(long now) {
    List<GroupMemberState> due = new ArrayList<>();
    for (Cohort cohort : cohorts.values()) {
      if (now >= cohort.deadline) {
        due.addAll(cohort.members.keySet());
      }
    }
    return due;
  }

  /** Returns the groups that the given coverage, by group, does not cover as before. */
  List<GroupMemberState> notCoveredBy(Map<String, Coverage> covered) {
    List<GroupMemberState> changed = new ArrayList<>();
    for (Cohort cohort : cohorts.values()) {
      cohort.members.forEach((member, entry) -> {
        if (!entry.coverage().equals(covered.get(entry.coverage().group()))) {
          changed.add(member);
        }
      });
    }
    return changed;
  }

  /** Returns when the first lease may expire. */
  long nextWake() {
    long wake = NanoTimes.NEVER;
    for (Cohort cohort : cohorts.values()) {
      wake = cohort.kind.holdsLease() ? Math.min(wake, cohort.deadline) : wake;
    }
    return wake;
  }

  Summary summary() {
    Summary total = Summary.OF_NO_GROUP;
    for (Cohort cohort : cohorts.values()) {
      total = total.with(cohort.summary);
    }
    return total;
  }
}
