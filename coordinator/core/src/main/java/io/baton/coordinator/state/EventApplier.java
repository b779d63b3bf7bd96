package io.baton.coordinator.state;

import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.decision.DrainTurns;
import io.baton.coordinator.state.decision.FollowUpDecisions;
import io.baton.coordinator.state.incident.IncidentChanges;
import io.baton.coordinator.state.job.JobChanges;
import io.baton.coordinator.state.job.JobEvent;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.lock.LockChanges;
import io.baton.coordinator.state.lock.LockEvent;
import io.baton.coordinator.state.lock.LockRevoked;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.StoredResponse;
import io.baton.coordinator.state.policy.FailoverCounter;
import io.baton.coordinator.state.replica.ReplicationChanges;
import io.baton.coordinator.state.replica.ReplicationEvent;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Applies events to the state during one round. Applying an event never fails, because a decider
 * has already validated it. Each family of events has its own class. This class handles the {@link
 * LifetimeEvent}s itself, because they change what belongs to several of those.
 */
final class EventApplier {
  private final ClusterState state;
  private final RoundChanges changes;
  private final LockChanges locks;
  private final JobChanges jobs;
  private final LifetimeChanges lifetimes;
  private final ReleaseChanges releases;
  private final ReplicationChanges replication;
  private final AgreementChanges agreements;
  private final ClusterChanges cluster;
  private final GroupChanges groups;
  private final MemberChanges members;
  private final LeaseChanges leases;
  private final IncidentChanges incidents;
  private boolean settlingDeferred;

  EventApplier(ClusterState state, long atMillis) {
    this.state = state;
    this.changes = new RoundChanges(state, atMillis);
    FailoverCounter failovers = new FailoverCounter(changes);
    this.lifetimes = new LifetimeChanges(state, changes);
    this.jobs = new JobChanges(state, changes, lifetimes);
    this.locks = new LockChanges(state, changes, jobs);
    this.releases = new ReleaseChanges(state, changes);
    this.replication = new ReplicationChanges(state, changes);
    this.agreements = new AgreementChanges(state, changes);
    this.cluster = new ClusterChanges(state, changes, locks, releases, replication, lifetimes);
    this.groups = new GroupChanges(state, changes, jobs, locks, releases, replication);
    this.members =
        new MemberChanges(state, changes, failovers, locks, releases, replication, lifetimes);
    this.leases = new LeaseChanges(state, changes, failovers, agreements, releases, replication);
    this.incidents = new IncidentChanges(state, changes);
  }

  /** Starts the next command. Its events are attributed to {@code actor}. */
  void beginCommand(Actor actor) {
    changes.beginCommand(actor);
  }

  /**
   * Marks the group for re-evaluation, because a member reported a new position, or a grant may
   * have waited for its renewal.
   */
  void onProgress(String group) {
    changes.unsettle(group);
  }

  /** Assigns the event its revision, adds it to the history, and applies it to the state. */
  void applyEvent(Event event) {
    if (event instanceof MemberEvent change && change.isForOneCommand(state)) {
      changes.note(event);
    } else if (event.isRecorded()) {
      changes.record(event);
    }
    incidents.before(event);
    switch (event) {
      case ClusterEvent e -> cluster.apply(e);
      case GroupEvent e -> groups.apply(e);
      case MemberEvent e -> members.apply(e);
      case LeaseEvent e -> leases.apply(e);
      case ReleaseEvent e -> releases.apply(e);
      case AgreementEvent e -> agreements.apply(e);
      case JobEvent e -> jobs.apply(e);
      case ReplicationEvent.CatchUpTimedOut e -> groups.apply(new GroupEvent.WaitPassed(e.delay()));
      case ReplicationEvent e -> replication.apply(e);
      case LifetimeEvent e -> apply(e);
      case LockRevoked e -> locks.revoked(e);
    }
    incidents.after(event, changes.actor());
  }

  void applyLockEvent(LockEvent event) {
    locks.apply(event);
  }

  /** Leaves the current command's follow-up events to {@link #settleDeferred}. */
  void deferSettling() {
    incidents.settle();
    settlingDeferred = true;
  }

  /** Settles the round if a command has deferred that. */
  void settleDeferred(FollowUpDecisions followUps) {
    if (settlingDeferred) {
      settlingDeferred = false;
      beginCommand(Actor.SYSTEM);
      settle(followUps);
    }
  }

  /**
   * Settles the round, which means applying follow-up events, such as grants of free slots, until
   * the state produces no more of them.
   */
  void settle(FollowUpDecisions followUps) {
    incidents.settle();
    jobs.takeInterruptions().forEach(this::applyEvent);
    DrainTurns turns = new DrainTurns(state, followUps);
    List<Event> drains = List.of();
    do {
      drains.forEach(this::applyEvent);
      settle(followUps, turns);
      if (changes.takeRecheckDrainOrder()) {
        turns.considerAll();
      }
      drains = turns.next();
    } while (!drains.isEmpty());
    locks.settle();
    incidents.settle();
  }

  private void settle(FollowUpDecisions followUps, DrainTurns turns) {
    ArrayDeque<Event> next = new ArrayDeque<>();
    while (!changes.isSettled()) {
      for (String group : changes.takeUnsettledGroups()) {
        turns.consider(group);
        next.addAll(followUps.of(group));
        if (state.cluster().has(ReplayRule.PLACEMENT_ACROSS_GROUPS)) {
          applyAll(next);
        }
      }
      for (long session : changes.takeUnsettledSessions()) {
        next.addAll(followUps.of(session));
      }
      applyAll(next);
    }
  }

  /**
   * Applies the queued events. From feature level 2 on, this is done before the next group is
   * evaluated, because placement depends on which members are active in other groups.
   */
  private void applyAll(ArrayDeque<Event> next) {
    while (!next.isEmpty()) {
      applyEvent(next.removeFirst());
    }
  }

  /** Caches the response to a command for its retries, and evicts the oldest responses. */
  void cacheResponse(RequestId id, Outcome.Applied response) {
    if (!state.cluster().has(ReplayRule.RESPONSES_PER_CLIENT)) {
      add(new StoredResponse(id.client(), id.sequence(), response, 0, 0, 0));
      evictOldest(Long.MAX_VALUE);
      return;
    }
    add(state.responses().next(id, response, changes.atMillis()));
    for (StoredResponse acknowledged : state.responses().acknowledgedResponses(id.client())) {
      evict(acknowledged);
    }
    long before = changes.atMillis() - StateLimits.RESPONSES_KEPT_MILLIS;
    evictOldest(before);
    // Evict a second response, so that the cache shrinks again after a burst.
    evictOldest(before);
  }

  private void add(StoredResponse response) {
    state.responses().add(response);
    changes.touch(response.key());
  }

  private void evict(StoredResponse response) {
    state.responses().remove(response);
    changes.touch(response.key());
  }

  /** Evicts the responses to the commands that were applied before a revision. */
  private void evictResponsesBefore(long revision) {
    for (StoredResponse old :
        state.responses().all().takeWhile(each -> each.answer().revision() < revision).toList()) {
      evict(old);
      long floor = Math.max(state.cluster().answersFloor(), floorAfterEviction(old));
      changes.put(state.cluster().withResponseFloor(floor));
    }
  }

  private void evictOldest(long beforeMillis) {
    StoredResponse evictable = state.responses().oldestEvictable(beforeMillis);
    if (evictable != null) {
      evict(evictable);
      changes.put(state.cluster().withResponseFloor(floorAfterEviction(evictable)));
    }
  }

  /**
   * Returns the lowest base revision to accept once {@code evicted} has left the cache. Retries of
   * the evicted command should fall below this floor: their base revision is at most the revision
   * of the response, and equals it only if the command changed nothing. The floor never exceeds the
   * current revision, so a request based on the current state is never rejected.
   */
  private long floorAfterEviction(StoredResponse evicted) {
    return Math.min(evicted.answer().revision() + 1, state.revision());
  }

  /** Advances the compaction floor to keep the length of the history bounded. */
  void compact() {
    ClusterInfo info = state.cluster();
    long floor = info.revision() - StateLimits.EVENTS_KEPT;
    if (floor > info.compactedRevision() && floor >= info.firstRevision()) {
      changes.put(info.compactedAt(floor));
    }
  }

  /** Returns the changes of this round. They are complete once {@link #settle} has returned. */
  RoundChanges changes() {
    return changes;
  }

  /** Returns the lock claims whose sessions must be told about them. */
  List<ClaimRef> claimsToNotify() {
    return locks.claimsToNotify();
  }

  private void apply(LifetimeEvent event) {
    switch (event) {
      case LifetimeEvent.Swept e -> swept(e);
      case LifetimeEvent.MemberForgotten e -> memberForgotten(e);
      case LifetimeEvent.JobRetired e -> jobRetired(e);
    }
  }

  private void swept(LifetimeEvent.Swept event) {
    evictResponsesBefore(lifetimes.sweptRevision());
    event.jobs().forEach(jobs::put);
    lifetimes.swept(event.unused());
  }

  private void memberForgotten(LifetimeEvent.MemberForgotten event) {
    lifetimes.memberForgotten(event);
  }

  private void jobRetired(LifetimeEvent.JobRetired event) {
    jobs.remove(event.job());
    lifetimes.jobRetired(event.job());
  }
}
