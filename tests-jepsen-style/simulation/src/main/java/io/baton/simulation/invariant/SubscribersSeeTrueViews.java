package io.baton.simulation.invariant;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupUpdate;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.replica.HolderActivity;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks what a group's subscriber is told. Each view is the group's state at the view's revision,
 * revisions never go back, and the reported joins and departures add up to the members. A view that
 * is out of date is replaced or reported as stale in time, and is current once the faults are over.
 */
public final class SubscribersSeeTrueViews extends Invariant {
  /**
   * The sum of the times until a coordinator notices that it is behind, the watch gives up on it,
   * and the view is reported as stale, with some slack.
   */
  private static final long MAX_OUTDATED_NANOS = 15 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;

  /** The states of each group, by the revision at which they began. */
  private final Map<String, NavigableMap<Long, TrueView>> states = new HashMap<>();

  private final Map<String, GroupUpdate> latest = new TreeMap<>();
  private final Map<String, Set<String>> present = new HashMap<>();
  private final Map<String, Long> currentSince = new HashMap<>();
  private long newestRevision;

  private record TrueView(Set<String> facts, long sinceNanos) {}

  public SubscribersSeeTrueViews(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Records the groups as of a revision that no coordinator has applied before. */
  public void onStateChanged(ClusterState state) {
    if (state.revision() <= newestRevision) {
      return;
    }
    newestRevision = state.revision();
    for (String group : cluster.groups()) {
      NavigableMap<Long, TrueView> known = statesOf(group);
      Set<String> facts = factsOf(state, state.group(group));
      if (!known.lastEntry().getValue().facts.equals(facts)) {
        known.put(newestRevision, new TrueView(facts, cluster.scheduler().now()));
      }
    }
  }

  private NavigableMap<Long, TrueView> statesOf(String group) {
    return states.computeIfAbsent(
        group, first -> new TreeMap<>(Map.of(0L, new TrueView(Set.of(), 0))));
  }

  public void onUpdate(GroupUpdate update) {
    GroupSnapshot view = update.snapshot();
    String group = view.group();
    GroupUpdate before = latest.put(group, update);
    cluster.recordCase(CoverageCase.VIEW_STALE, !update.isCurrent());
    cluster.recordCase(CoverageCase.VIEW_MERGED, update.joined().size() + update.left().size() > 2);
    if (before == null || !before.isCurrent()) {
      currentSince.put(group, cluster.scheduler().now());
    }
    if (before != null && view.revision() < before.snapshot().revision()) {
      recordViolation("the view went back from " + before + " to " + update);
    }
    Set<String> expected = statesOf(group).floorEntry(view.revision()).getValue().facts;
    if (!factsOf(update).equals(expected)) {
      recordViolation(update + " shows " + factsOf(update) + ", but the group was " + expected);
    }
    Set<String> members = present.computeIfAbsent(group, first -> new TreeSet<>());
    boolean consistent =
        update.left().stream().allMatch(member -> members.remove(member.id()))
            && update.joined().stream().allMatch(member -> members.add(member.id()));
    if (!consistent || !members.equals(view.members().keySet())) {
      recordViolation(update + " leads to " + members + ", not to " + view.members().keySet());
    }
  }

  public void checkPeriodically() {
    latest.forEach((group, update) -> {
      long outdated =
          Math.min(
              outdatedNanos(update),
              cluster.scheduler().now() - currentSince.getOrDefault(group, 0L));
      if (update.isCurrent() && outdated > MAX_OUTDATED_NANOS) {
        recordViolation(
            "%s claims to be current, but has been outdated for %d ms"
                .formatted(update, outdated / SimScheduler.MILLI));
      }
    });
  }

  /** Checks that every view is current, after a long time without faults. */
  public void checkAtEnd() {
    for (String group : cluster.groups()) {
      GroupUpdate update = latest.get(group);
      if (update == null
          || !update.isCurrent()
          || outdatedNanos(update) > 3 * SimScheduler.SECOND) {
        recordViolation("the last update of " + group + " is " + update);
      }
    }
  }

  /** Returns for how long the group has differed from the view. */
  private long outdatedNanos(GroupUpdate update) {
    Set<String> shown = factsOf(update);
    long differsSince = cluster.scheduler().now();
    for (TrueView state :
        statesOf(update.snapshot().group())
            .tailMap(update.snapshot().revision(), false)
            .descendingMap()
            .values()) {
      if (state.facts.equals(shown)) {
        break;
      }
      differsSince = state.sinceNanos;
    }
    return cluster.scheduler().now() - differsSince;
  }

  private static Set<String> factsOf(ClusterState state, @Nullable Group group) {
    Set<String> facts = new TreeSet<>();
    if (group == null) {
      return facts;
    }
    facts.add("slots " + group.info().spec().slots());
    Map<String, Member> members = new TreeMap<>(group.members());
    Lease claimable = ClaimRules.expiredLease(state, group.info().name());
    if (claimable != null) {
      members.computeIfAbsent(claimable.member(), id -> ClaimRules.routedMember(state, group, id));
    }
    for (Member member : members.values()) {
      facts.add(
          member(
              member.id(),
              member.joinRevision(),
              member.address(),
              member.metadata(),
              member.readiness()));
    }
    for (Slot slot : group.slots().values()) {
      Lease stored = slot.lease();
      Lease lease = stored == null ? claimable : HolderActivity.forWatchers(group, stored);
      Member holder = lease == null ? null : members.get(lease.member());
      if (lease != null
          && holder != null
          && holder.joinRevision() == lease.joinRevision()
          && !lease.isLeaving()) {
        facts.add(holder(slot.index(), lease.member(), lease.epoch(), lease.started()));
      }
    }
    return facts;
  }

  private static Set<String> factsOf(GroupUpdate update) {
    GroupSnapshot view = update.snapshot();
    Set<String> facts = new TreeSet<>();
    if (view.exists()) {
      facts.add("slots " + view.slots());
    }
    view.members()
        .forEach((id, member) ->
            facts.add(
                member(
                    id,
                    update.joinRevisionOf(id).orElseThrow(),
                    member.address(),
                    member.metadata(),
                    member.readiness())));
    for (ActiveMember active : view.actives().values()) {
      facts.add(holder(active.slot(), active.member(), active.epoch(), active.started()));
    }
    return facts;
  }

  private static String member(
      String id, long joined, String address, Map<String, String> metadata, Enum<?> readiness) {
    return id + " since " + joined + " at " + address + " " + new TreeMap<>(metadata) + readiness;
  }

  private static String holder(int slot, String member, long epoch, boolean started) {
    return "slot " + slot + " on " + member + " in epoch " + epoch + (started ? "" : ", starting");
  }
}
