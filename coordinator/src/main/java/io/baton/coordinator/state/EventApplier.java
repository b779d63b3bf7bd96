package io.baton.coordinator.state;

import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.decision.FollowUpDecisions;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.StoredResponse;
import io.baton.coordinator.state.policy.FailoverCounter;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Changes the state by events, within one round. Never refuses: whether a thing may happen was
 * decided before.
 */
final class EventApplier {
  private final ClusterState state;
  private final RoundChanges changes;
  private final ClusterChanges cluster;
  private final GroupChanges groups;
  private final MemberChanges members;
  private final LeaseChanges leases;
  private final ReleaseChanges releases;
  private final AgreementChanges agreements;
  private final LockChanges locks;

  EventApplier(ClusterState state, long atMillis) {
    this.state = state;
    this.changes = new RoundChanges(state, atMillis);
    FailoverCounter failovers = new FailoverCounter(changes);
    this.locks = new LockChanges(state, changes);
    this.releases = new ReleaseChanges(state, changes);
    this.cluster = new ClusterChanges(state, changes, locks, releases);
    this.groups = new GroupChanges(state, changes, locks, releases);
    this.members = new MemberChanges(state, changes, failovers, locks, releases);
    this.agreements = new AgreementChanges(state, changes);
    this.leases = new LeaseChanges(state, changes, failovers, agreements, releases);
  }

  /** The next command, in whose name its events stand. */
  void begin(Actor actor) {
    changes.begin(actor);
  }

  /** A member of the group says that it is at another position. */
  void progressed(String group) {
    changes.unsettle(group);
  }

  /** Gives the event its revision, writes it into history and changes the state by it. */
  void evolve(Event event) {
    changes.record(event);
    event.change(this);
  }

  /** Applies what follows from the state by itself, until nothing does. */
  void settle(FollowUpDecisions consequences) {
    TreeSet<String> settled = new TreeSet<>();
    List<Event> drains = List.of();
    do {
      drains.forEach(this::evolve);
      settle(consequences, settled);
      if (changes.takeHostMayBeLeft()) {
        settled.addAll(state.groups().keySet());
      }
      drains = consequences.ofHostDrains(settled);
    } while (!drains.isEmpty());
    locks.settle();
  }

  private void settle(FollowUpDecisions consequences, Set<String> settled) {
    ArrayDeque<Event> next = new ArrayDeque<>();
    while (!changes.isSettled()) {
      for (String group : changes.takeGroups()) {
        settled.add(group);
        next.addAll(consequences.of(group));
        if (changes.looksFurther()) {
          apply(next);
        }
      }
      for (long session : changes.takeSessions()) {
        next.addAll(consequences.of(session));
      }
      apply(next);
    }
  }

  /** From level 2 on before the next group is asked: it looks at who is active elsewhere. */
  private void apply(ArrayDeque<Event> next) {
    while (!next.isEmpty()) {
      evolve(next.removeFirst());
    }
  }

  /** Keeps the answer to a command for its retries, and forgets the oldest ones. */
  void remember(RequestId id, Outcome.Applied answer) {
    if (!changes.looksFurther()) {
      add(new StoredResponse(id.client(), id.sequence(), answer, 0, 0, 0));
      forgetOldest(Long.MAX_VALUE);
      return;
    }
    add(state.answers().next(id, answer, changes.atMillis()));
    for (StoredResponse answered : state.answers().answered(id.client())) {
      forget(answered);
    }
    long before = changes.atMillis() - StateLimits.ANSWERS_KEPT_MILLIS;
    forgetOldest(before);
    // A second one, so that there are fewer again after a rush.
    forgetOldest(before);
  }

  private void add(StoredResponse answer) {
    state.answers().add(answer);
    changes.touch(answer.key());
  }

  private void forget(StoredResponse answer) {
    state.answers().remove(answer);
    changes.touch(answer.key());
  }

  private void forgetOldest(long beforeMillis) {
    StoredResponse needless = state.answers().needless(beforeMillis);
    if (needless != null) {
      forget(needless);
      changes.put(state.cluster().answersFrom(floorWithout(needless)));
    }
  }

  /**
   * No retry of a forgotten command reaches it: that one's base is at most the revision of its
   * answer, and equal where it changed nothing. No request based on the present is refused.
   */
  private long floorWithout(StoredResponse forgotten) {
    return Math.min(forgotten.answer().revision() + 1, state.revision());
  }

  /** Moves the compaction floor, so that history keeps its bounded length. */
  void compact() {
    ClusterInfo info = state.cluster();
    long floor = info.revision() - StateLimits.EVENTS_KEPT;
    if (floor > info.compactedRevision() && floor >= info.firstRevision()) {
      changes.put(info.compactedAt(floor));
    }
  }

  /** What the round has changed, once it is settled. */
  RoundChanges changes() {
    return changes;
  }

  // ------------------------------------------------------------------ the families of events

  ClusterChanges cluster() {
    return cluster;
  }

  GroupChanges groups() {
    return groups;
  }

  MemberChanges members() {
    return members;
  }

  LeaseChanges leases() {
    return leases;
  }

  ReleaseChanges releases() {
    return releases;
  }

  LockChanges locks() {
    return locks;
  }

  AgreementChanges agreements() {
    return agreements;
  }
}
