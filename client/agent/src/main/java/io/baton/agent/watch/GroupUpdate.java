package io.baton.agent.watch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.pcollections.TreePMap;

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
    this.joinRevisions =
        joinRevisions instanceof TreePMap ? joinRevisions : Map.copyOf(joinRevisions);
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
    Set<String> members = new HashSet<>();
    Set<Integer> slots = new HashSet<>();
    for (GroupSnapshot side : List.of(snapshot, state)) {
      members.addAll(side.members().keySet());
      slots.addAll(side.actives().keySet());
      slots.addAll(side.releasing().keySet());
    }
    return next(state, revisions, isCurrent, members, slots);
  }

  /**
   * Like {@link #next(GroupSnapshot, Map, boolean)}, but compares only some members and slots.
   *
   * @param members the ids of all members that may have joined, changed or left
   * @param slots all slots that may have changed
   */
  public GroupUpdate next(
      GroupSnapshot state,
      Map<String, Long> revisions,
      boolean isCurrent,
      Set<String> members,
      Set<Integer> slots) {
    GroupUpdate next = new GroupUpdate(state, revisions, isCurrent);
    for (String id : new TreeSet<>(members)) {
      GroupMember before = snapshot.members().get(id);
      GroupMember after = state.members().get(id);
      if (before != null && after != null && joinRevisionOf(id).equals(next.joinRevisionOf(id))) {
        if (!after.equals(before)) {
          next.updated.add(after);
        }
      } else {
        Optional.ofNullable(before).ifPresent(next.left::add);
        Optional.ofNullable(after).ifPresent(next.joined::add);
      }
    }
    for (Integer slot : slots) {
      if (!Objects.equals(snapshot.actives().get(slot), state.actives().get(slot))
          || !Objects.equals(snapshot.releasing().get(slot), state.releasing().get(slot))) {
        next.changedSlots.add(slot);
      }
    }
    return next;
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
