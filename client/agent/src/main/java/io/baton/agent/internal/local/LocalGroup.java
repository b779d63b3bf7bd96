package io.baton.agent.internal.local;

import static io.baton.agent.internal.local.LocalCoordinator.REVISION;
import static io.baton.agent.internal.local.LocalCoordinator.SESSION;
import static io.baton.agent.internal.local.LocalCoordinator.TTL_MILLIS;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.takeover.Standing;
import java.util.List;

/** A group with one slot and one member, which is granted the lease whenever it is READY. */
final class LocalGroup {
  private static final long JOIN_REVISION = 1;

  /** The defaults of a real group. */
  private static final long PROMOTE_MILLIS = 30_000;

  private static final long DEMOTE_MILLIS = 10_000;

  private final MemberConfig member;
  private long epoch;
  private boolean granted;
  private boolean started;

  LocalGroup(MemberConfig member, Readiness readiness) {
    this.member = member;
    grantIfReady(readiness);
  }

  /** Applies the member's report, and returns whether the assignment or the view has changed. */
  boolean apply(OutboundMessage.Report report) {
    InboundMessage.GroupView before = view();
    OutboundMessage.SlotEpoch lease = new OutboundMessage.SlotEpoch(0, epoch);
    started |= report.started().contains(lease);
    granted &= !report.stopped().contains(lease);
    grantIfReady(report.readiness());
    return !view().equals(before);
  }

  private void grantIfReady(Readiness readiness) {
    if (!granted && readiness == Readiness.READY) {
      epoch++;
      granted = true;
      started = false;
    }
  }

  InboundMessage.Coverage coverage() {
    return new InboundMessage.Coverage(member.group(), JOIN_REVISION, TTL_MILLIS);
  }

  InboundMessage.Assignment assignment() {
    return new InboundMessage.Assignment(
        SESSION,
        REVISION,
        member.group(),
        JOIN_REVISION,
        new InboundMessage.Timing(TTL_MILLIS, 0, PROMOTE_MILLIS, DEMOTE_MILLIS),
        CoordinatorLossPolicy.STOP,
        InboundMessage.Peers.NONE,
        granted ? List.of(new InboundMessage.AssignedLease(0, epoch, null)) : List.of(),
        null,
        List.of(),
        true,
        ReplicationView.EMPTY,
        null,
        List.of(),
        1,
        Standing.CLEAR);
  }

  InboundMessage.GroupView view() {
    ActiveMember holder =
        new ActiveMember(0, epoch, member.member(), member.address(), member.metadata(), started);
    return new InboundMessage.GroupView(
        SESSION, REVISION, member.group(), 1, granted ? List.of(holder) : List.of());
  }
}
