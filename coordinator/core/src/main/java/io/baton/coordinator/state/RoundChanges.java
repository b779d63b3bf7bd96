package io.baton.coordinator.state;

import io.baton.coordinator.state.command.MembershipRef;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.DrainOrder;
import io.baton.coordinator.state.policy.RolloutRules;
import io.baton.coordinator.state.replica.SyncRanks;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the effects of one round: the entities to write, the sessions and watchers to notify,
 * and the groups and sessions that are <em>unsettled</em>, which means that their follow-up
 * decisions must be evaluated again. Code that changes an entity must record the change here.
 */
public final class RoundChanges {
  private final ClusterState state;
  private final long atMillis;
  private final List<HistoryEvent> history = new ArrayList<>();
  private final List<HistoryEvent> allEvents = new ArrayList<>();
  private final List<HistoryEvent> retainedEvents = new ArrayList<>();
  private final Set<Entity.Key> touched = new LinkedHashSet<>();
  private final TreeSet<MembershipRef> changedAssignments = new TreeSet<>();
  private final TreeSet<String> changedViews = new TreeSet<>();
  private final TreeSet<String> unsettledGroups = new TreeSet<>();
  private final Set<String> settledGroups = new LinkedHashSet<>();
  private final TreeSet<Long> unsettledSessions = new TreeSet<>();
  private Actor actor = Actor.SYSTEM;
  private boolean drainOrderNeedsRecheck;

  RoundChanges(ClusterState state, long atMillis) {
    this.state = state;
    this.atMillis = atMillis;
  }

  /** Starts the next command. Its events are attributed to {@code nextActor}. */
  void beginCommand(Actor nextActor) {
    actor = nextActor;
  }

  /** Returns the actor to which the current events are attributed. */
  Actor actor() {
    return actor;
  }

  /** Returns the leader's wall-clock time for this round. */
  public long atMillis() {
    return atMillis;
  }

  /** Returns the revision of the last change. */
  public long revision() {
    return state.revision();
  }

  /** Assigns the event its revision and adds it to the history. */
  void record(Event event) {
    ClusterInfo next = state.cluster().next(event.firstRevision());
    HistoryEvent historyEvent =
        event.toHistoryEvent(state).buildAt(next.revision(), atMillis, actor);
    put(next);
    if (state.cluster().has(ReplayRule.GROUP_HISTORY)
        && (HistoryRetention.isRetained(historyEvent, state.group(historyEvent.group()))
            || (next.has(ReplayRule.HUNG_MEMBERS) && reportsHang(event)))) {
      HistoryRetention retention = state.historyRetention(historyEvent.group());
      if (next.has(ReplayRule.HISTORY_LANES)) {
        historyEvent =
            historyEvent.inLane(
                HistoryRetention.laneOf(
                    historyEvent, state.group(historyEvent.group()), retention));
      }
      put(retention == null ? HistoryRetention.begin(historyEvent) : retention.add(historyEvent));
      retainedEvents.add(historyEvent);
    }
    history.add(historyEvent);
    allEvents.add(historyEvent);
  }

  private boolean reportsHang(Event event) {
    if (!(event instanceof MemberEvent.ReadinessChanged change)) {
      return false;
    }
    Member before = state.requireGroup(change.group()).member(change.member());
    return before != null && HistoryRetention.reportsHang(change.applyTo(before, atMillis));
  }

  /** Reports an event that stays out of the history to the coordinator's own bookkeeping. */
  void note(Event event) {
    allEvents.add(event.toHistoryEvent(state).buildAt(state.revision(), atMillis, actor));
  }

  // ------------------------------------------------------------------ entities to write

  /** Records that the entity was changed or removed. */
  public void touch(Entity.Key key) {
    touched.add(key);
    state.drainIndex().onChange(key);
  }

  void put(ClusterInfo info) {
    state.cluster(info);
    touch(ClusterInfo.KEY);
  }

  private void put(HistoryRetention retention) {
    state.put(retention);
    touch(retention.key());
  }

  /** Discards the page of a group's retained history that begins at a revision. */
  void discardPage(String group, long revision) {
    HistoryRetention retention = state.historyRetention(group);
    HistoryRetention remaining = retention == null ? null : retention.withoutPage(revision);
    if (remaining != null) {
      put(remaining);
    } else if (retention != null) {
      drop(retention);
    }
  }

  /**
   * Discards the retained history of the removed group whose last event is oldest, if the history
   * of too many removed groups is stored.
   */
  void evictRemovedGroupHistory() {
    Collection<HistoryRetention> removed = state.retentionsOfRemovedGroups();
    if (removed.size() > StateLimits.REMOVED_GROUPS_KEPT) {
      removed.stream()
          .min(Comparator.comparingLong(HistoryRetention::lastGeneralMillis))
          .ifPresent(this::drop);
    }
  }

  private void drop(HistoryRetention retention) {
    state.removeHistoryRetention(retention.group());
    touch(retention.key());
  }

  public void put(Group group, GroupInfo info) {
    group.info(info);
    touch(info.key());
    unsettledGroups.add(info.name());
  }

  void updateOperatingState(String name, UnaryOperator<OperatingState> change) {
    Group group = state.requireGroup(name);
    put(group, group.info().with(change.apply(group.info().operating())));
  }

  public void put(Group group, Slot slot) {
    endDrain(group.slots().get(slot.index()));
    group.put(slot);
    touch(slot.key());
    unsettledGroups.add(group.info().name());
  }

  void drop(Group group, Slot slot) {
    endDrain(slot);
    group.drop(slot.index());
    touch(slot.key());
    unsettledGroups.add(group.info().name());
  }

  private void endDrain(@Nullable Slot before) {
    drainOrderNeedsRecheck |=
        before != null
            && (before.drainedFrom() != null
                || DrainOrder.hasFailed(state, before)
                || DrainOrder.triesHost(state, before));
  }

  void put(Group group, Member member) {
    group.put(member);
    touch(member.key());
    unsettledGroups.add(group.info().name());
  }

  /**
   * Clears the withheld-failover marker of the selected slots, so that the next withheld failover
   * is recorded again.
   */
  void clearWithheld(Group group, Predicate<Slot> selector) {
    for (Slot slot : List.copyOf(group.slots().values())) {
      if (slot.withheldRevision() != 0 && selector.test(slot)) {
        put(group, slot.withhold(0));
      }
    }
  }

  public void startDelay(String group, PendingDelay.Kind kind, long number, long millis) {
    PendingDelay delay = new PendingDelay(group, kind, number, state.revision(), millis);
    state.put(delay);
    touch(delay.key());
  }

  /**
   * Resets the timer that ends a pause.
   *
   * @param group the paused group, or empty for the whole cluster
   * @param millis the time after which the pause ends automatically, or 0 for no limit
   */
  void resetPauseTimer(String group, long millis) {
    endDelay(PendingDelay.keyOf(group, PendingDelay.Kind.PAUSE, 0));
    if (millis > 0) {
      startDelay(group, PendingDelay.Kind.PAUSE, 0, millis);
    }
  }

  public void endDelay(Entity.Key key) {
    if (state.removePendingDelay(key) != null) {
      touch(key);
    }
  }

  /**
   * Stops waiting for a claim after a restore, and sends the views that were withheld meanwhile.
   */
  void endRestoredClaim(String group) {
    if (ClaimRules.isAwaitedAfterRestore(state, group)) {
      endDelay(ClaimRules.restoreKey(group));
      markViewChanged(group);
    }
  }

  /** Returns a slot that the decider has verified to exist. */
  public Slot slot(String group, int index) {
    Slot slot = state.requireGroup(group).slots().get(index);
    if (slot == null) {
      throw new IllegalStateException("group " + group + " has no slot " + index);
    }
    return slot;
  }

  /** Returns the lease of a slot that the decider has verified to be held. */
  Lease lease(String group, int slot) {
    Lease lease = state.requireGroup(group).lease(slot);
    if (lease == null) {
      throw new IllegalStateException("slot " + slot + " of group " + group + " has no lease");
    }
    return lease;
  }

  // ------------------------------------------------------------------ notifications

  /** Records that the session must be sent its current assignment in the group. */
  public void markAssignmentChanged(long session, String group) {
    changedAssignments.add(new MembershipRef(session, group));
  }

  /** Records that a pause of the group, or of the cluster, has begun or ended. */
  void markPauseChanged(Group group) {
    group.members().values().stream()
        .filter(Member::followsPauses)
        .forEach(member -> markAssignmentChanged(member.session(), member.group()));
  }

  /** Records that the group's watchers must be notified of its active members. */
  public void markViewChanged(String group) {
    changedViews.add(group);
  }

  /** Records that the lease's holder and the group's watchers must be notified. */
  void markLeaseChanged(Lease lease) {
    markAssignmentChanged(lease.session(), lease.group());
    markViewChanged(lease.group());
  }

  // ------------------------------------------------------------------ pending follow-up decisions

  public void unsettle(String group) {
    unsettledGroups.add(group);
  }

  void unsettleAllGroups() {
    unsettledGroups.addAll(state.groups().keySet());
  }

  public void unsettleSession(long session) {
    unsettledSessions.add(session);
  }

  /**
   * Records that a handover caused by a host drain may have finished, so that the drain may be able
   * to continue with another group.
   */
  public void recheckDrainOrder() {
    drainOrderNeedsRecheck = true;
  }

  /** Returns and clears the flag that a host drain may be able to continue with another group. */
  boolean takeRecheckDrainOrder() {
    boolean recheck = drainOrderNeedsRecheck;
    drainOrderNeedsRecheck = false;
    return recheck;
  }

  boolean isSettled() {
    return unsettledGroups.isEmpty() && unsettledSessions.isEmpty();
  }

  /** Returns and clears the groups whose follow-up decisions must be evaluated. */
  List<String> takeUnsettledGroups() {
    for (String name : unsettledGroups) {
      // Whatever can change a grant can also change which standbys belong in a limited in-sync set.
      Group group = state.group(name);
      if (group != null && SyncRanks.applyTo(group)) {
        group.leases().forEach(lease -> markAssignmentChanged(lease.session(), name));
      }
      // Likewise, it can change whether a member waits for its trial.
      if (group != null && !group.membersWithRolloutId().isEmpty()) {
        new RolloutRules(state, group)
            .membersNotPassed()
            .forEach(member -> markAssignmentChanged(member.session(), name));
      }
    }
    settledGroups.addAll(unsettledGroups);
    return take(unsettledGroups);
  }

  /** Returns and clears the sessions whose follow-up decisions must be evaluated. */
  List<Long> takeUnsettledSessions() {
    return take(unsettledSessions);
  }

  private static <T extends Comparable<T>> List<T> take(Set<T> set) {
    List<T> all = new ArrayList<>(set);
    set.clear();
    return all;
  }

  // ------------------------------------------------------------------ results

  List<HistoryEvent> history() {
    return Collections.unmodifiableList(history);
  }

  List<HistoryEvent> allEvents() {
    return Collections.unmodifiableList(allEvents);
  }

  List<HistoryEvent> retainedEvents() {
    return Collections.unmodifiableList(retainedEvents);
  }

  Map<Entity.Key, Optional<Entity>> touched() {
    Map<Entity.Key, Optional<Entity>> values = new LinkedHashMap<>();
    for (Entity.Key key : touched) {
      values.put(key, state.entity(key));
    }
    return values;
  }

  Set<MembershipRef> changedAssignments() {
    return changedAssignments;
  }

  Set<String> settledGroups() {
    return settledGroups;
  }

  Set<String> changedViews() {
    return changedViews;
  }
}
