package io.baton.coordinator.state;

import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Readiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A named service: its spec, slots and members. Owned by the apply thread; others see it only
 * within a query.
 */
public final class Group {
  private final TreeMap<Integer, Slot> slots = new TreeMap<>();
  private final TreeMap<String, Member> members = new TreeMap<>();
  private final TreeMap<String, Member> awake = new TreeMap<>();
  private final LinkedHashMap<String, Member> gone = new LinkedHashMap<>();
  private GroupInfo info;

  Group(GroupInfo info) {
    this.info = info;
  }

  /** Name, spec and what belongs to them. */
  public GroupInfo info() {
    return info;
  }

  /** Its slots by index, held or free. */
  public SortedMap<Integer, Slot> slots() {
    return Collections.unmodifiableSortedMap(slots);
  }

  /** The members that are present, by id. */
  public SortedMap<String, Member> members() {
    return Collections.unmodifiableSortedMap(members);
  }

  /** Those of them that are not on their way to be ready: of the others none is a candidate. */
  public Collection<Member> awake() {
    return awake.values();
  }

  /** The last members that went, the longest gone first. */
  public Collection<Member> gone() {
    return Collections.unmodifiableCollection(gone.values());
  }

  /** A member that is present. */
  public @Nullable Member member(String id) {
    return members.get(id);
  }

  /** The lease of a slot, or null where the slot is free or does not exist. */
  public @Nullable Lease lease(int slot) {
    Slot found = slots.get(slot);
    return found == null ? null : found.lease();
  }

  /** The lease of a slot if it is exactly this one. */
  public @Nullable Lease lease(int slot, long session, long epoch) {
    Lease lease = lease(slot);
    return lease != null && lease.is(session, epoch) ? lease : null;
  }

  /** The member that holds a lease; null if its membership has ended. */
  public @Nullable Member holder(Lease lease) {
    Member holder = members.get(lease.member());
    return holder != null && holder.session() == lease.session() ? holder : null;
  }

  /** Its leases, in the order of their slots. */
  public Stream<Lease> leases() {
    return slots.values().stream().map(Slot::lease).filter(Objects::nonNull);
  }

  /** Whether any slot is held. */
  public boolean hasLeases() {
    return slots.values().stream().anyMatch(s -> s.lease() != null);
  }

  void info(GroupInfo next) {
    info = next;
  }

  void put(Slot slot) {
    slots.put(slot.index(), slot);
  }

  void drop(int slot) {
    slots.remove(slot);
  }

  void put(Member member) {
    if (member.present() && member.readiness() != Readiness.SYNCING) {
      awake.put(member.id(), member);
    } else {
      awake.remove(member.id());
    }
    if (member.present()) {
      gone.remove(member.id());
      members.put(member.id(), member);
    } else {
      members.remove(member.id());
      gone.remove(member.id());
      gone.put(member.id(), member);
    }
  }

  public @Nullable Member goneMember(String id) {
    return gone.get(id);
  }

  /** Forgets the member that has been gone longest, if more are kept than are wanted. */
  @Nullable Member forgetOneGone() {
    if (gone.size() <= StateLimits.GONE_MEMBERS_KEPT) {
      return null;
    }
    Member oldest = gone.values().iterator().next();
    gone.remove(oldest.id());
    return oldest;
  }
}
