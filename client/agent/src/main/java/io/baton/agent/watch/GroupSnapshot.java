package io.baton.agent.watch;

import io.baton.agent.ActiveMember;
import io.baton.agent.Slots;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * The state of a group at one revision. Immutable.
 *
 * @param group the group's name
 * @param revision the revision of this state, or 0 if no update has been received yet
 * @param exists whether the group existed at that revision
 * @param slots the group's number of slots, or 0 if it has one per member or the number is unknown
 * @param actives the active members by slot, without those that were requested to stop. A member
 *     may be passive by the time that a request reaches it, so the receiver must verify that it
 *     owns the slot
 * @param members all members that are present, by id
 * @param releasing the holders that are finishing their work for a planned handover, by slot. They
 *     are not among {@code actives}: send them nothing new, but leave their connections open. They
 *     return to {@code actives} if the handover is aborted
 */
public record GroupSnapshot(
    String group,
    long revision,
    boolean exists,
    int slots,
    SortedMap<Integer, ActiveMember> actives,
    SortedMap<String, GroupMember> members,
    SortedMap<Integer, ActiveMember> releasing) {
  public GroupSnapshot {
    actives = immutable(actives);
    members = immutable(members);
    releasing = immutable(releasing);
  }

  /** Copies a map, unless it is one of a watch's persistent maps, which never change. */
  private static <K, V> SortedMap<K, V> immutable(SortedMap<K, V> map) {
    return Collections.unmodifiableSortedMap(map instanceof TreePMap ? map : new TreeMap<>(map));
  }

  /** Creates a snapshot in which no lease is being released. */
  public GroupSnapshot(
      String group,
      long revision,
      boolean exists,
      int slots,
      SortedMap<Integer, ActiveMember> actives,
      SortedMap<String, GroupMember> members) {
    this(group, revision, exists, slots, actives, members, new TreeMap<>());
  }

  /**
   * Returns the placeholder for a group about which no update has been received yet. Its revision
   * is 0.
   */
  public static GroupSnapshot unknown(String group) {
    return new GroupSnapshot(group, 0, false, 0, new TreeMap<>(), new TreeMap<>());
  }

  /**
   * Returns the member that serves a slot, which is its active member once {@code onActive} has
   * returned.
   *
   * @param slot the slot, counted from 0
   * @return the owner, or empty if no member serves the slot
   */
  public Optional<ActiveMember> ownerOf(int slot) {
    return Optional.ofNullable(actives.get(slot)).filter(ActiveMember::started);
  }

  /**
   * Returns the member that serves {@linkplain Slots#of the key's slot}, as {@code
   * GroupHandle.ownerOf} does.
   *
   * @param key the key to route
   * @return the owner, or empty if no member serves the slot. Always empty in an all-active group,
   *     in which every member serves every key
   */
  public Optional<ActiveMember> ownerOf(String key) {
    return slots == 0 ? Optional.empty() : ownerOf(Slots.of(key, slots));
  }
}
