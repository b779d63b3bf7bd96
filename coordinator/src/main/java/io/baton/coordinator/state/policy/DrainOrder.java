package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Determines which group the drain of a host or a zone may move next. Such a {@link DrainScope} is
 * drained one group at a time: the drain takes no lease from a group while a lease that it took in
 * another group is still moving. A group has its <em>turn</em> when the drain may take its leases.
 * Each scope is ordered independently, and an unhealthy member does not wait for its group's turn.
 *
 * <p>A lease is moving until it has ended. If the slot passes to another member immediately or
 * after its lock delay, the move lasts until that member is active or fails. Each step has a
 * deadline, so no group blocks the others indefinitely.
 *
 * <p>The order is derived from the state. An instance scans all groups on first use and caches the
 * result.
 */
public final class DrainOrder {
  /** The delays during which a free slot still counts as moving. */
  public static final List<PendingDelay.Kind> GRANT_DELAYS =
      List.of(
          PendingDelay.Kind.LOCK_DELAY, PendingDelay.Kind.POSITIONS, PendingDelay.Kind.CATCH_UP);

  private final ClusterState state;
  private @Nullable Map<DrainScope, SortedSet<String>> movingGroupsByScope;

  /** Creates an instance that is valid until the state changes. */
  public DrainOrder(ClusterState state) {
    this.state = state;
  }

  /** Returns the scopes from which a drain is currently moving a lease of the group. */
  static SortedSet<DrainScope> scopesWithMovingLeases(ClusterState state, Group group) {
    SortedSet<DrainScope> scopes = new TreeSet<>();
    for (Slot slot : group.slots().values()) {
      String from = slot.drainedFrom();
      if (from != null && (slot.lease() != null || isDelayed(state, slot))) {
        scopes.add(scopeOf(state, group, from));
      }
    }
    return scopes;
  }

  private static boolean isDelayed(ClusterState state, Slot slot) {
    return GRANT_DELAYS.stream()
        .anyMatch(
            kind ->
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
        scopes.add(DrainScope.of(state, holder));
      }
    }
    return scopes;
  }

  /** Returns whether the drain of the scope may take leases of the group now. */
  public boolean isTurnOf(String group, DrainScope scope) {
    return otherMovingGroup(group, scope) == null;
  }

  /**
   * Returns the group that the drain must finish before it takes this lease, or null if the lease
   * is not waiting for another group.
   */
  public @Nullable String waitsFor(Group group, @Nullable Lease lease) {
    Member holder = holder(group, lease);
    return holder != null && leavesInTurn(state, group, holder)
        ? otherMovingGroup(group.info().name(), DrainScope.of(state, holder))
        : null;
  }

  private @Nullable String otherMovingGroup(String group, DrainScope scope) {
    SortedSet<String> all = movingGroupsByScope().getOrDefault(scope, Collections.emptySortedSet());
    return all.stream().filter(name -> !name.equals(group)).findFirst().orElse(null);
  }

  /** Returns, for each scope, the groups that have a lease moving away from it. */
  private Map<DrainScope, SortedSet<String>> movingGroupsByScope() {
    if (movingGroupsByScope == null) {
      movingGroupsByScope = new TreeMap<>();
      for (Group group : state.groups().values()) {
        for (DrainScope scope : scopesWithMovingLeases(state, group)) {
          movingGroupsByScope
              .computeIfAbsent(scope, first -> new TreeSet<>())
              .add(group.info().name());
        }
      }
    }
    return movingGroupsByScope;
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

  private static DrainScope scopeOf(ClusterState state, Group group, String id) {
    Member present = group.member(id);
    Member member = present != null ? present : group.formerMember(id);
    return member == null ? DrainScope.NONE : DrainScope.of(state, member);
  }
}
