package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.policy.DrainOrder;
import io.baton.coordinator.state.policy.HolderFault;
import io.baton.coordinator.state.spec.OnDemoteDeadline;
import io.baton.proto.v1.PendingRelease;

/** Encodes leases for the admin API. An instance serves one query, on the core thread. */
public final class LeaseCodec {
  private final StateView view;
  private final GroupScope scope;
  private final DrainOrder drainOrder;

  public LeaseCodec(StateView view, GroupScope scope) {
    this.scope = scope;
    this.view = view;
    this.drainOrder = new DrainOrder(view.state());
  }

  public io.baton.proto.v1.Lease encode(Group group, Lease lease) {
    Member holder = group.holder(lease);
    boolean restarting =
        lease.started()
            && !group.info().spec().mode().isSharded()
            && holder != null
            && holder.isStarting();
    io.baton.proto.v1.Lease.Builder wire =
        io.baton.proto.v1.Lease.newBuilder()
            .setGroup(lease.group())
            .setSlot(lease.slot())
            .setMember(lease.member())
            .setEpoch(lease.epoch())
            .setSession(lease.session())
            .setStarted(lease.started())
            .setUnconfirmed(lease.unconfirmed() || restarting)
            .setOrdered(lease.ordered())
            .setHandoverAbortedAtRevision(lease.abortedRevision())
            .setGrantedAtMillis(lease.grantedAtMillis())
            .setRenewedMillisAgo(view.silentMillis(lease.session()).orElse(0))
            .setTtlMillis(group.info().spec().ttlMillis());
    Lease.Revocation revocation = lease.revocation();
    if (revocation != null) {
      wire.setRevokedAtRevision(revocation.revision())
          .setRevokeCause(WireEnums.cause(revocation.cause()));
    }
    GracefulRelease release = lease.pendingRelease();
    if (release != null) {
      wire.setRelease(encode(group, lease, release));
    }
    String before = drainOrder.waitsFor(group, lease);
    if (before != null) {
      wire.setDrainWaitsFor(scope.redact(before));
    }
    wire.setFault(
        switch (HolderFault.of(lease, holder)) {
          case NONE -> io.baton.proto.v1.HolderFault.HOLDER_FAULT_UNSPECIFIED;
          case HANGS -> io.baton.proto.v1.HolderFault.HOLDER_FAULT_HANGS;
          case KEEPS_FAILING -> io.baton.proto.v1.HolderFault.HOLDER_FAULT_KEEPS_FAILING;
          case NOT_STOPPED -> io.baton.proto.v1.HolderFault.HOLDER_FAULT_NOT_STOPPED;
        });
    return holder == null ? wire.build() : wire.setAddress(holder.address()).build();
  }

  private PendingRelease encode(Group group, Lease lease, GracefulRelease release) {
    PendingRelease.Builder wire =
        PendingRelease.newBuilder()
            .setRequestedAtRevision(release.revision())
            .setRequestedAtMillis(release.atMillis())
            .setCause(WireEnums.cause(release.cause()))
            .setTarget(release.target())
            .setInterrupted(release.isOverdue());
    Actor operator = release.orderedBy();
    if (operator != null) {
      wire.setActor(EventCodec.actor(operator));
    }
    PendingDelay deadline =
        view.state()
            .pendingDelay(
                PendingDelay.keyOf(lease.group(), PendingDelay.Kind.RELEASE, lease.slot()));
    if (deadline != null) {
      OnDemoteDeadline policy =
          release.isRequest() ? OnDemoteDeadline.of(group.info().spec()) : OnDemoteDeadline.FORCE;
      wire.setRemainingMillis(view.remainingMillis(deadline))
          .setOnDeadline(WireEnums.onDeadline(policy));
    }
    return wire.build();
  }
}
