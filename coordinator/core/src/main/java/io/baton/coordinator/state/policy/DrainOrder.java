package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.lifetime.Drains;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.DrainRecord;
import io.baton.coordinator.state.model.HostDrain;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.ZoneDrain;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Determines which group the drain of a host or a zone may move next. Such a {@link DrainScope} is
 * drained one group at a time, unless the operator has allowed more: the drain takes no lease from
 * a group while that many other groups have a lease moving. A group has its <em>turn</em> when the
 * drain may take its leases. Each scope is ordered independently, and an unhealthy member does not
 * wait for its group's turn.
 *
 * <p>A lease is moving until it has ended. If the slot passes to another member immediately or
 * after its lock delay, the move lasts until that member is active or fails. Each step has a
 * deadline. From feature level 4 on, a move whose successor has failed to start keeps its turn
 * until a member is active, or the operator repeats the drain. The fault may affect every group,
 * and must not take them all down.
 *
 * <p>From feature level 6 on, a successor that has started keeps the turn until its confirmation
 * only if no move of this drain has succeeded on its host. A role that has returned keeps the turn
 * until the operator repeats the drain.
 *
 * <p>The order is derived from the state. Only the groups that have changed are read again, and
 * only while something is drained (see {@link DrainIndex}).
 */
public final class DrainOrder {
  /** The delays during which a free slot still counts as moving. */
  public static final List<PendingDelay.Kind> GRANT_DELAYS =
      List.of(
          PendingDelay.Kind.LOCK_DELAY, PendingDelay.Kind.POSITIONS, PendingDelay.Kind.CATCH_UP);

  private final ClusterState state;
  private final DrainIndex index;

  public DrainOrder(ClusterState state) {
    this.state = state;
    this.index = state.drainIndex();
  }

  /** Returns the member's zone if that is drained, and otherwise its host. */
  static DrainScope scopeOf(ClusterState state, Member member) {
    return state.zoneDrains().containsKey(member.site().zone())
        ? new DrainScope(true, member.site().zone())
        : new DrainScope(false, member.site().host());
  }

  /** Returns how many groups may leave the host or zone at once. */
  public static int maxMovingGroups(ClusterState state, DrainScope scope) {
    if (scope.isZone()) {
      ZoneDrain zone = state.zoneDrains().get(scope.name());
      return zone == null ? 1 : Math.max(1, zone.parallel());
    }
    HostDrain host = state.hostDrains().get(scope.name());
    return host == null ? 1 : Math.max(1, host.parallel());
  }

  /** Returns the scopes from which a drain is currently moving a lease of the group. */
  static SortedSet<DrainScope> scopesWithMovingLeases(ClusterState state, Group group) {
    return scopesWithMovingLeases(state, group, group.slots().values());
  }

  private static SortedSet<DrainScope> scopesWithMovingLeases(
      ClusterState state, Group group, Collection<Slot> slots) {
    SortedSet<DrainScope> scopes = new TreeSet<>();
    for (Slot slot : slots) {
      String from = slot.drainedFrom();
      if (from != null && (slot.lease() != null || isDelayed(state, slot))) {
        scopes.add(scopeOfMember(state, group, from));
      }
      DrainScope halted = haltedScope(state, group, slot);
      if (halted != null) {
        scopes.add(halted);
      }
    }
    return scopes;
  }

  /** Returns whether the slot's successor in a drain has failed, and that can halt the drain. */
  public static boolean hasFailed(ClusterState state, Slot slot) {
    return state.cluster().has(ReplayRule.DRAIN_HALTS_ON_FAILURE) && slot.failedDrainFrom() != null;
  }

  /** Returns the scope whose current drain took the slot and has failed to start it, or null. */
  public static @Nullable DrainScope haltedScope(ClusterState state, Group group, Slot slot) {
    PlannedMove pending = slot.pendingMove();
    boolean unfinished = pending != null && !pending.tried().isEmpty();
    if ((unfinished || slot.hasReturned()) && triesHost(state, slot)) {
      return scopeOfMove(state, group, slot);
    }
    return currentScope(state, group, hasFailed(state, slot) ? slot.failedDrainFrom() : null);
  }

  /** Returns whether a drain has moved the slot, and its outcome can affect the other groups. */
  public static boolean triesHost(ClusterState state, Slot slot) {
    PlannedMove move = slot.move();
    return move != null
        && move.cause() == ChangeCause.DRAINED
        && state.cluster().has(ReplayRule.DRAINS_TRY_HOSTS);
  }

  /** Returns the scope whose current drain has moved the slot, or null. */
  static @Nullable DrainScope scopeOfMove(ClusterState state, Group group, Slot slot) {
    PlannedMove move = slot.move();
    return move != null && triesHost(state, slot) ? currentScope(state, group, move.from()) : null;
  }

  /** Returns the member's scope, if it has given up a lease since the drain was last requested. */
  private static @Nullable DrainScope currentScope(
      ClusterState state, Group group, @Nullable String from) {
    Member member = from == null ? null : presentOrFormer(group, from);
    if (member == null) {
      return null;
    }
    DrainScope scope = scopeOf(state, member);
    DrainRecord drain = Drains.find(state, scope.toName());
    return drain != null && member.yieldedRevision() > drain.revision() ? scope : null;
  }

  private static boolean isDelayed(ClusterState state, Slot slot) {
    return GRANT_DELAYS.stream()
        .anyMatch(kind ->
            state.pendingDelay(PendingDelay.keyOf(slot.group(), kind, slot.index())) != null);
  }

  /** Returns the drained scopes in which the group still has a lease to give up. */
  public SortedSet<DrainScope> drainedScopesWithLeases(String groupName) {
    Group group = state.group(groupName);
    if (group == null) {
      return Collections.emptySortedSet();
    }
    SortedSet<DrainScope> scopes = new TreeSet<>();
    for (Slot slot : group.slots().values()) {
      Member holder = holder(group, slot.lease());
      if (holder != null && leavesInTurn(state, group, holder)) {
        scopes.add(scopeOf(state, holder));
      }
    }
    return scopes;
  }

  /** Returns whether the drain of the scope may take leases of the group now. */
  public boolean isTurnOf(String group, DrainScope scope) {
    return otherMovingGroup(group, scope) == null;
  }

  /**
   * Returns the first group after the given name that has a lease to give up in its turn, or null.
   */
  public @Nullable String nextInTurn(String after) {
    return queues().entrySet().stream()
        .map(each -> each.getValue().nextInTurn(after, maxMovingGroups(state, each.getKey())))
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /**
   * Returns the group that the drain must finish before it takes this lease, or null if the lease
   * is not waiting for another group.
   */
  public @Nullable String waitsFor(Group group, @Nullable Lease lease) {
    Member holder = holder(group, lease);
    return holder != null && leavesInTurn(state, group, holder)
        ? otherMovingGroup(group.info().name(), scopeOf(state, holder))
        : null;
  }

  /** Returns whether moves of the scope's drain have failed on the host, and none has succeeded. */
  boolean hasOnlyFailed(DrainScope scope, String host) {
    DrainQueue queue = queues().get(scope);
    return queue != null && queue.hasOnlyFailed(host);
  }

  private @Nullable String otherMovingGroup(String group, DrainScope scope) {
    DrainQueue queue = queues().get(scope);
    return queue == null ? null : queue.blocker(group, maxMovingGroups(state, scope));
  }

  private Map<DrainScope, DrainQueue> queues() {
    index
        .takeChangedGroups(state.cluster().featureLevel(), state.groups().keySet())
        .forEach(this::requeue);
    return index.queues();
  }

  private void requeue(String name) {
    index.queues().values().forEach(queue -> queue.remove(name));
    Group group = state.group(name);
    if (group != null) {
      List<Slot> others = new ArrayList<>();
      for (Slot slot : group.slots().values()) {
        if (!addOutcome(group, slot)) {
          others.add(slot);
        }
      }
      scopesWithMovingLeases(state, group, others).forEach(scope -> queue(scope).addMoving(name));
      drainedScopesWithLeases(name).forEach(scope -> queue(scope).addWaiting(name));
    }
    index.queues().values().removeIf(DrainQueue::isEmpty);
  }

  /** Records what the slot's move shows about hosts, and returns whether it is only settling. */
  private boolean addOutcome(Group group, Slot slot) {
    DrainScope scope = scopeOfMove(state, group, slot);
    PlannedMove move = slot.move();
    if (scope == null || move == null) {
      return false;
    }
    Lease lease = slot.lease();
    boolean settling = false;
    for (String id : move.tried()) {
      Member member = presentOrFormer(group, id);
      if (member == null || id.equals(move.from())) {
        continue;
      }
      DrainQueue.Attempt attempt = DrainQueue.Attempt.FAILED;
      if (lease != null && lease.member().equals(id)) {
        if (!lease.started() || lease.isLeaving()) {
          continue;
        }
        settling = lease.unconfirmed();
        attempt = settling ? DrainQueue.Attempt.SETTLING : DrainQueue.Attempt.SUCCEEDED;
      }
      queue(scope).addAttempt(slot.group(), member.site().host(), attempt);
    }
    return settling;
  }

  private DrainQueue queue(DrainScope scope) {
    return index.queues().computeIfAbsent(scope, first -> new DrainQueue());
  }

  /**
   * Returns whether the holder gives up its leases in its group's turn of a drain. A member that is
   * drained individually or is unhealthy does not wait for a turn.
   */
  static boolean leavesInTurn(ClusterState state, Group group, Member holder) {
    return MemberRules.isDrained(state, group, holder)
        && !MemberRules.isDrainedIndividually(group, holder)
        && holder.readiness() != MemberReadiness.UNHEALTHY;
  }

  /** Returns the holder of the lease if a drain could take the lease, and null otherwise. */
  private static @Nullable Member holder(Group group, @Nullable Lease lease) {
    return lease == null || lease.isLeaving() || lease.isPinned() ? null : group.holder(lease);
  }

  private static DrainScope scopeOfMember(ClusterState state, Group group, String id) {
    Member member = presentOrFormer(group, id);
    return member == null ? DrainScope.NONE : scopeOf(state, member);
  }

  private static @Nullable Member presentOrFormer(Group group, String id) {
    Member present = group.member(id);
    return present != null ? present : group.formerMember(id);
  }
}
