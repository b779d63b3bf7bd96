package io.baton.agent.watch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a subscriber learns about a group: its members and holders, how they differ from the
 * subscriber's previous update, and whether they are up to date. Immutable.
 *
 * <pre>{@code
 * group.subscribe(update -> {
 *   update.left().forEach(member -> pool.disconnect(member.id()));
 *   update.joined().forEach(member -> pool.connect(member.id(), member.address()));
 * });
 * }</pre>
 *
 * <p>A slow subscriber gets several changes in one update. A member that has restarted or rejoined
 * meanwhile is in both {@link #left} and {@link #joined}, so handle them in that order.
 */
public final class GroupUpdate {
  private final GroupSnapshot snapshot;
  private final Map<String, Long> joinRevisions;
  private final boolean current;
  private final List<GroupMember> joined = new ArrayList<>();
  private final List<GroupMember> updated = new ArrayList<>();
  private final List<GroupMember> left = new ArrayList<>();
  private final SortedSet<Integer> changedSlots = new TreeSet<>();

  private GroupUpdate(GroupSnapshot snapshot, Map<String, Long> joinRevisions, boolean current) {
    this.snapshot = snapshot;
    this.joinRevisions = Map.copyOf(joinRevisions);
    this.current = current;
  }

  /** Returns the state before a group's first update, from which a test can derive others. */
  public static GroupUpdate unknown(String group) {
    return new GroupUpdate(GroupSnapshot.unknown(group), Map.of(), false);
  }

  /**
   * Returns the update that leads from this one to the given state.
   *
   * @param state the group's new state
   * @param revisions the {@linkplain #joinRevisionOf join revision} of each member, by id
   * @param isCurrent the new value of {@link #isCurrent}
   */
  public GroupUpdate next(GroupSnapshot state, Map<String, Long> revisions, boolean isCurrent) {
    GroupUpdate next = new GroupUpdate(state, revisions, isCurrent);
    for (GroupMember member : snapshot.members().values()) {
      if (!hasSameMembership(next, member.id())) {
        next.left.add(member);
      }
    }
    for (GroupMember member : state.members().values()) {
      if (!hasSameMembership(next, member.id())) {
        next.joined.add(member);
      } else if (!member.equals(snapshot.members().get(member.id()))) {
        next.updated.add(member);
      }
    }
    addDifferences(snapshot.actives(), state.actives(), next.changedSlots);
    addDifferences(snapshot.releasing(), state.releasing(), next.changedSlots);
    return next;
  }

  private boolean hasSameMembership(GroupUpdate other, String id) {
    return snapshot.members().containsKey(id)
        && other.snapshot.members().containsKey(id)
        && joinRevisionOf(id).equals(other.joinRevisionOf(id));
  }

  private static <T> void addDifferences(
      Map<Integer, T> before, Map<Integer, T> after, SortedSet<Integer> slots) {
    for (Map<Integer, T> side : List.of(before, after)) {
      for (Integer slot : side.keySet()) {
        if (!Objects.equals(before.get(slot), after.get(slot))) {
          slots.add(slot);
        }
      }
    }
  }

  /** Returns all members, with their addresses and metadata, and the holder of each slot. */
  public GroupSnapshot snapshot() {
    return snapshot;
  }

  /**
   * Returns whether the snapshot is up to date. It is false once no coordinator that has a leader
   * has confirmed the snapshot for a few seconds. The members and holders may then have changed
   * unnoticed, and another update follows when the view is current again.
   */
  public boolean isCurrent() {
    return current;
  }

  /**
   * Returns the revision at which a member joined, which tells its incarnations apart. It grows
   * with each restart of the member, and when it rejoins after losing its membership.
   *
   * @param member the member's id
   * @return the revision, or empty if the snapshot has no such member
   */
  public OptionalLong joinRevisionOf(String member) {
    Long revision = joinRevisions.get(member);
    return revision == null ? OptionalLong.empty() : OptionalLong.of(revision);
  }

  /** Returns the members that have joined, ordered by id. In the first update, that is all. */
  public List<GroupMember> joined() {
    return Collections.unmodifiableList(joined);
  }

  /** Returns the members that have stayed but changed, such as in readiness, ordered by id. */
  public List<GroupMember> updated() {
    return Collections.unmodifiableList(updated);
  }

  /** Returns the members that have left, as they were last reported, ordered by id. */
  public List<GroupMember> left() {
    return Collections.unmodifiableList(left);
  }

  /** Returns the slots whose holder has changed, has started, or has begun to release them. */
  public SortedSet<Integer> changedSlots() {
    return Collections.unmodifiableSortedSet(changedSlots);
  }

  @Override
  public String toString() {
    return "group %s at revision %d%s: joined %s, updated %s, left %s, changed slots %s"
        .formatted(
            snapshot.group(),
            snapshot.revision(),
            current ? "" : " (stale)",
            ids(joined),
            ids(updated),
            ids(left),
            changedSlots);
  }

  private static List<String> ids(List<GroupMember> members) {
    return members.stream().map(GroupMember::id).toList();
  }
}
