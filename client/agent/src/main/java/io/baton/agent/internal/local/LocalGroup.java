package io.baton.agent.internal.local;

import static io.baton.agent.internal.local.LocalCoordinator.REVISION;
import static io.baton.agent.internal.local.LocalCoordinator.SESSION;
import static io.baton.agent.internal.local.LocalCoordinator.TTL_MILLIS;

import io.baton.agent.ActiveMember;
import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.takeover.Standing;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A group with one member, which is granted every free slot whenever it is READY. */
final class LocalGroup {
  private static final long JOIN_REVISION = 1;

  /** The defaults of a real group. */
  private static final long PROMOTE_MILLIS = 30_000;

  private static final long DEMOTE_MILLIS = 10_000;

  /** As in a group that a development server creates. */
  private static final int DEFAULT_SHARDS = 16;

  private final MemberConfig member;
  private final int slots;
  private final SortedMap<Integer, ActiveMember> holders = new TreeMap<>();
  private long lastEpoch;

  /**
   * Creates the group.
   *
   * @param lastEpoch the epoch after which the group's epochs begin
   */
  LocalGroup(MemberConfig member, Readiness readiness, long lastEpoch) {
    this.member = member;
    this.slots = member.slotTasks() ? declaredSlots(member) : 1;
    this.lastEpoch = lastEpoch;
    grantIfReady(readiness);
  }

  private static int declaredSlots(MemberConfig member) {
    String declared = member.createGroup() == null ? null : member.createGroup().get("slots");
    return declared == null ? DEFAULT_SHARDS : Integer.parseInt(declared.strip());
  }

  long lastEpoch() {
    return lastEpoch;
  }

  /** Applies the member's report, and returns whether the assignment or the view has changed. */
  boolean apply(OutboundMessage.Report report) {
    InboundMessage.GroupView before = view();
    for (OutboundMessage.SlotEpoch lease : report.started()) {
      holders.replace(lease.slot(), holder(lease, false), holder(lease, true));
    }
    for (OutboundMessage.SlotEpoch lease : report.stopped()) {
      holders.computeIfPresent(
          lease.slot(), (slot, held) -> held.epoch() == lease.epoch() ? null : held);
    }
    grantIfReady(report.readiness());
    return !view().equals(before);
  }

  private void grantIfReady(Readiness readiness) {
    for (int slot = 0; readiness == Readiness.READY && slot < slots; slot++) {
      if (!holders.containsKey(slot)) {
        holders.put(slot, holder(new OutboundMessage.SlotEpoch(slot, ++lastEpoch), false));
      }
    }
  }

  private ActiveMember holder(OutboundMessage.SlotEpoch lease, boolean started) {
    return new ActiveMember(
        lease.slot(), lease.epoch(), member.member(), member.address(), member.metadata(), started);
  }

  InboundMessage.Coverage coverage() {
    return new InboundMessage.Coverage(member.group(), JOIN_REVISION, TTL_MILLIS, false);
  }

  InboundMessage.Assignment assignment() {
    return assignment(null);
  }

  /** Returns the assignment that confirms that the member has left. */
  InboundMessage.Assignment end() {
    holders.clear();
    return assignment(Cause.CLOSING);
  }

  private InboundMessage.Assignment assignment(@Nullable Cause ended) {
    return new InboundMessage.Assignment(
        SESSION,
        REVISION,
        member.group(),
        JOIN_REVISION,
        new InboundMessage.Timing(TTL_MILLIS, 0, PROMOTE_MILLIS, DEMOTE_MILLIS, 0),
        CoordinatorLossPolicy.STOP,
        InboundMessage.Peers.NONE,
        holders.values().stream()
            .map(held -> new InboundMessage.AssignedLease(held.slot(), held.epoch(), null, null))
            .toList(),
        ended,
        List.of(),
        ReplicationView.EMPTY,
        null,
        List.of(),
        slots,
        Standing.CLEAR);
  }

  InboundMessage.GroupView view() {
    return new InboundMessage.GroupView(
        SESSION, REVISION, member.group(), slots, List.copyOf(holders.values()));
  }
}
