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
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a round has changed so far: what is to be written, who is to be told, what has to be looked
 * at because of it. Whoever changes an entity says so here.
 */
public final class RoundChanges {
  private final ClusterState state;
  private final long atMillis;
  private final List<HistoryEvent> history = new ArrayList<>();
  private final List<HistoryEvent> lasting = new ArrayList<>();
  private final TreeSet<Entity.Key> touched = new TreeSet<>();
  private final TreeSet<MembershipRef> orders = new TreeSet<>();
  private final TreeSet<String> views = new TreeSet<>();
  private final TreeSet<String> unsettledGroups = new TreeSet<>();
  private final TreeSet<Long> unsettledSessions = new TreeSet<>();
  private Actor actor = Actor.SYSTEM;
  private boolean hostMayBeLeft;

  RoundChanges(ClusterState state, long atMillis) {
    this.state = state;
    this.atMillis = atMillis;
  }

  /** The next command, in whose name its events stand. */
  void begin(Actor nextActor) {
    actor = nextActor;
  }

  /** In whose name the events stand that are applied now. */
  Actor actor() {
    return actor;
  }

  /** Whether the cluster is at feature level 2 or above. */
  boolean looksFurther() {
    return state.cluster().featureLevel() >= FeatureLevel.SECOND;
  }

  /** The leader's clock, as of this round. */
  long atMillis() {
    return atMillis;
  }

  /** Revision of the last change. */
  public long revision() {
    return state.revision();
  }

  /** Gives the event its revision, and writes it into history. */
  void record(Event event) {
    ClusterInfo next = state.cluster().next(event.firstRevision());
    HistoryEvent line = event.line(state).at(next.revision(), atMillis, actor);
    history.add(line);
    put(next);
    if (looksFurther() && HistoryRetention.lasts(line, state.group(line.group()))) {
      HistoryRetention chronicle = state.chronicles().get(line.group());
      put(chronicle == null ? HistoryRetention.begin(line) : chronicle.add(line));
      lasting.add(line);
    }
  }

  // ------------------------------------------------------------------ what is written

  /** The entity is changed, or gone. */
  void touch(Entity.Key key) {
    touched.add(key);
  }

  void put(ClusterInfo info) {
    state.cluster(info);
    touched.add(ClusterInfo.KEY);
  }

  private void put(HistoryRetention chronicle) {
    state.put(chronicle);
    touched.add(chronicle.key());
  }

  /** The oldest page of a chronicle is forgotten. */
  void forget(String group) {
    HistoryRetention chronicle = state.chronicles().get(group);
    HistoryRetention rest = chronicle == null ? null : chronicle.forget();
    if (rest != null) {
      put(rest);
    } else if (chronicle != null) {
      drop(chronicle);
    }
  }

  /** Where too many groups are gone, the one that nothing has happened to for longest. */
  void forgetOneGoneGroup() {
    List<HistoryRetention> gone =
        state.chronicles().values().stream()
            .filter(each -> !each.group().isEmpty() && state.group(each.group()) == null)
            .toList();
    if (gone.size() > StateLimits.GONE_GROUPS_KEPT) {
      gone.stream()
          .min(Comparator.comparingLong(each -> each.newest().lastMillis()))
          .ifPresent(this::drop);
    }
  }

  private void drop(HistoryRetention chronicle) {
    state.removeChronicle(chronicle.group());
    touched.add(chronicle.key());
  }

  public void put(Group group, GroupInfo info) {
    group.info(info);
    touched.add(info.key());
    unsettledGroups.add(info.name());
  }

  void operating(String name, UnaryOperator<OperatingState> change) {
    Group group = state.groupThatExists(name);
    put(group, group.info().with(change.apply(group.info().operating())));
  }

  void put(Group group, Slot slot) {
    endDrain(group.slots().get(slot.index()));
    group.put(slot);
    touched.add(slot.key());
    unsettledGroups.add(group.info().name());
  }

  void drop(Group group, Slot slot) {
    endDrain(slot);
    group.drop(slot.index());
    touched.add(slot.key());
    unsettledGroups.add(group.info().name());
  }

  private void endDrain(@Nullable Slot before) {
    hostMayBeLeft |= before != null && before.drainedFrom() != null;
  }

  void put(Group group, Member member) {
    group.put(member);
    touched.add(member.key());
    unsettledGroups.add(group.info().name());
  }

  /** What was recorded once is recorded again where it happens anew. */
  void forgetWithheld(Group group, Predicate<Slot> which) {
    for (Slot slot : List.copyOf(group.slots().values())) {
      if (slot.withheldRevision() != 0 && which.test(slot)) {
        put(group, slot.withhold(0));
      }
    }
  }

  public void beginWait(String group, PendingDelay.Kind kind, long number, long millis) {
    PendingDelay wait = new PendingDelay(group, kind, number, state.revision(), millis);
    state.put(wait);
    touched.add(wait.key());
  }

  /**
   * A pause has begun, of a group or of all ("").
   *
   * @param millis after which it ends by itself; 0: never
   */
  void paused(String group, long millis) {
    endWait(PendingDelay.keyOf(group, PendingDelay.Kind.PAUSE, 0));
    if (millis > 0) {
      beginWait(group, PendingDelay.Kind.PAUSE, 0, millis);
    }
  }

  void endWait(Entity.Key key) {
    if (state.removeWait(key) != null) {
      touched.add(key);
    }
  }

  /** The slot, which exists; whether it does was decided before. */
  Slot slot(String group, int index) {
    Slot slot = state.groupThatExists(group).slots().get(index);
    if (slot == null) {
      throw new IllegalStateException("there is no slot " + index + " of " + group);
    }
    return slot;
  }

  /** The slot's lease, which exists. */
  Lease lease(String group, int slot) {
    Lease lease = state.groupThatExists(group).lease(slot);
    if (lease == null) {
      throw new IllegalStateException("slot " + slot + " of " + group + " is free");
    }
    return lease;
  }

  // ------------------------------------------------------------------ what is to be told

  /** The session has to hear where its membership of the group stands. */
  void order(long session, String group) {
    orders.add(new MembershipRef(session, group));
  }

  /** Who follows the group has to hear who is active. */
  void view(String group) {
    views.add(group);
  }

  /** The holder and the group's followers have to hear of it. */
  void changed(Lease lease) {
    order(lease.session(), lease.group());
    view(lease.group());
  }

  // ------------------------------------------------------------------ what is to be looked at

  void unsettle(String group) {
    unsettledGroups.add(group);
  }

  void unsettleAllGroups() {
    unsettledGroups.addAll(state.groups().keySet());
  }

  void unsettleSession(long session) {
    unsettledSessions.add(session);
  }

  /** A lease that a drain took may not be on its way any more: it may be another group's turn. */
  void hostMayBeLeft() {
    hostMayBeLeft = true;
  }

  /** Whether it may be another group's turn, which counts as looked at from now on. */
  boolean takeHostMayBeLeft() {
    boolean may = hostMayBeLeft;
    hostMayBeLeft = false;
    return may;
  }

  boolean isSettled() {
    return unsettledGroups.isEmpty() && unsettledSessions.isEmpty();
  }

  /** The groups to look at, which count as looked at from now on. */
  List<String> takeGroups() {
    return take(unsettledGroups);
  }

  /** The sessions to look at, which count as looked at from now on. */
  List<Long> takeSessions() {
    return take(unsettledSessions);
  }

  private static <T extends Comparable<T>> List<T> take(Set<T> set) {
    List<T> all = new ArrayList<>(set);
    set.clear();
    return all;
  }

  // ------------------------------------------------------------------ what the round leaves

  List<HistoryEvent> history() {
    return Collections.unmodifiableList(history);
  }

  List<HistoryEvent> lasting() {
    return Collections.unmodifiableList(lasting);
  }

  Map<Entity.Key, Optional<Entity>> touched() {
    Map<Entity.Key, Optional<Entity>> values = new LinkedHashMap<>();
    for (Entity.Key key : touched) {
      values.put(key, state.entity(key));
    }
    return values;
  }

  Set<MembershipRef> orders() {
    return orders;
  }

  Set<String> views() {
    return views;
  }
}
