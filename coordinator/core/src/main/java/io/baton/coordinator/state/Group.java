package io.baton.coordinator.state;

import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.files.internal.MetadataKeys;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of one group: its spec, slots and members. The apply thread owns it, and
 * other threads read it only through queries.
 */
public final class Group {
  private final TreeMap<Integer, Slot> slots = new TreeMap<>();
  private final TreeMap<String, Member> members = new TreeMap<>();
  private final TreeMap<String, Member> nonSyncingMembers = new TreeMap<>();
  private final TreeMap<String, Member> membersWithRolloutId = new TreeMap<>();
  private final LinkedHashMap<String, Member> formerMembers = new LinkedHashMap<>();
  private GroupInfo info;
  private @Nullable ReplicatedData replication;

  private long estimatedBytes;
  private LongConsumer onGrowth = _ -> {};

  Group(GroupInfo info) {
    this.info = info;
    this.estimatedBytes = StateSize.of(info.spec());
  }

  /** Returns the group's part of the {@link StateSize}. */
  public long estimatedBytes() {
    return estimatedBytes;
  }

  /** Sets the receiver of each change of {@link #estimatedBytes}. */
  void onGrowth(LongConsumer listener) {
    onGrowth = listener;
  }

  private void grow(long bytes) {
    estimatedBytes += bytes;
    onGrowth.accept(bytes);
  }

  /** Returns the group's name, spec and operating state. */
  public GroupInfo info() {
    return info;
  }

  /** Returns all slots by index, whether held or free. */
  public SortedMap<Integer, Slot> slots() {
    return Collections.unmodifiableSortedMap(slots);
  }

  public Stream<Slot> slotsFromLast() {
    return slots.descendingMap().values().stream();
  }

  /** Returns the current members by id. */
  public SortedMap<String, Member> members() {
    return Collections.unmodifiableSortedMap(members);
  }

  /** Returns the current members that are not {@code SYNCING}. Only these can be candidates. */
  public Collection<Member> nonSyncingMembers() {
    return nonSyncingMembers.values();
  }

  /** Returns the current members that report a rollout ID. */
  public Collection<Member> membersWithRolloutId() {
    return membersWithRolloutId.values();
  }

  /** Returns the most recent former members, in the order in which their memberships ended. */
  public Collection<Member> formerMembers() {
    return Collections.unmodifiableCollection(formerMembers.values());
  }

  /** Returns the current member with the given id, or null if there is none. */
  public @Nullable Member member(String id) {
    return members.get(id);
  }

  /** Returns the lease of a slot, or null if the slot is free or does not exist. */
  public @Nullable Lease lease(int slot) {
    Slot found = slots.get(slot);
    return found == null ? null : found.lease();
  }

  /** Returns the lease of a slot if it has the given session and epoch, and null otherwise. */
  public @Nullable Lease lease(int slot, long session, long epoch) {
    Lease lease = lease(slot);
    return lease != null && lease.is(session, epoch) ? lease : null;
  }

  /** Returns the member that holds the lease, or null if its membership has ended. */
  public @Nullable Member holder(Lease lease) {
    Member holder = members.get(lease.member());
    return holder != null && holder.session() == lease.session() ? holder : null;
  }

  /** Returns the group's leases in slot order. */
  public Stream<Lease> leases() {
    return slots.values().stream().map(Slot::lease).filter(Objects::nonNull);
  }

  /** Returns whether any slot is held. */
  public boolean hasLeases() {
    for (Slot slot : slots.values()) {
      if (slot.lease() != null) {
        return true;
      }
    }
    return false;
  }

  void info(GroupInfo next) {
    grow(StateSize.of(next.spec()) - StateSize.of(info.spec()));
    info = next;
  }

  /** Returns what is known about the members' data, or null if the group has no replication. */
  public @Nullable ReplicatedData replication() {
    return replication;
  }

  public void replication(@Nullable ReplicatedData next) {
    replication = next;
  }

  void put(Slot slot) {
    slots.put(slot.index(), slot);
  }

  void drop(int slot) {
    slots.remove(slot);
  }

  void put(Member member) {
    if (member.isCurrent() && member.metadata().containsKey(MetadataKeys.ROLLOUT)) {
      membersWithRolloutId.put(member.id(), member);
    } else {
      membersWithRolloutId.remove(member.id());
    }
    if (member.isCurrent() && member.readiness() != MemberReadiness.SYNCING) {
      nonSyncingMembers.put(member.id(), member);
    } else {
      nonSyncingMembers.remove(member.id());
    }
    Member former = formerMembers.remove(member.id());
    Member present =
        member.isCurrent() ? members.put(member.id(), member) : members.remove(member.id());
    boolean kept = member.isCurrent() || !member.isForOneCommand();
    if (kept && !member.isCurrent()) {
      formerMembers.put(member.id(), member);
    }
    grow(
        StateSize.ofMember(kept ? member : null)
            - StateSize.ofMember(former)
            - StateSize.ofMember(present));
  }

  @Nullable Member removeFormerMember(String id) {
    Member removed = formerMembers.remove(id);
    grow(-StateSize.ofMember(removed));
    return removed;
  }

  public @Nullable Member formerMember(String id) {
    return formerMembers.get(id);
  }

  /**
   * Removes and returns the oldest former member if more are stored than the limit allows. Returns
   * null otherwise.
   */
  @Nullable Member evictOldestFormerMember() {
    if (formerMembers.size() <= StateLimits.FORMER_MEMBERS_KEPT) {
      return null;
    }
    return removeFormerMember(formerMembers.keySet().iterator().next());
  }
}
