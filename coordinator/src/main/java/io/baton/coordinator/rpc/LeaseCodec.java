package io.baton.coordinator.rpc;

import io.baton.coordinator.service.View;
import io.baton.coordinator.state.Actor;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.HostDrains;
import io.baton.coordinator.state.Lease;
import io.baton.coordinator.state.Member;
import io.baton.coordinator.state.OnDemoteDeadline;
import io.baton.coordinator.state.Release;
import io.baton.coordinator.state.Wait;
import io.baton.proto.v1.PendingRelease;

/** Encodes leases for the admin API. For one query, on the core thread. */
final class LeaseCodec {
  private final View view;
  private final HostDrains hostDrains;

  LeaseCodec(View view) {
    this.view = view;
    this.hostDrains = new HostDrains(view.state());
  }

  io.baton.proto.v1.Lease encode(Group group, Lease lease) {
    io.baton.proto.v1.Lease.Builder wire =
        io.baton.proto.v1.Lease.newBuilder()
            .setGroup(lease.group())
            .setSlot(lease.slot())
            .setMember(lease.member())
            .setEpoch(lease.epoch())
            .setSession(lease.session())
            .setStarted(lease.started())
            .setOrdered(lease.ordered())
            .setHandoverAbortedAtRevision(lease.abortedRevision())
            .setGrantedAtMillis(lease.grantedAtMillis())
            .setRenewedMillisAgo(view.silentMillis(lease.session()).orElse(0))
            .setTtlMillis(group.info().spec().ttlMillis());
    Lease.Revocation revocation = lease.revocation();
    if (revocation != null) {
      wire.setRevokedAtRevision(revocation.revision())
          .setRevokeCause(Enums.cause(revocation.cause()));
    }
    Release release = lease.pendingRelease();
    if (release != null) {
      wire.setRelease(encode(group, lease, release));
    }
    String before = hostDrains.waitsFor(group, lease);
    if (before != null) {
      wire.setDrainWaitsFor(before);
    }
    Member holder = group.holder(lease);
    return holder == null ? wire.build() : wire.setAddress(holder.address()).build();
  }

  private PendingRelease encode(Group group, Lease lease, Release release) {
    PendingRelease.Builder wire =
        PendingRelease.newBuilder()
            .setRequestedAtRevision(release.revision())
            .setRequestedAtMillis(release.atMillis())
            .setCause(Enums.cause(release.cause()))
            .setTarget(release.target());
    Actor operator = release.orderedBy();
    if (operator != null) {
      wire.setActor(EventCodec.actor(operator));
    }
    Wait deadline = view.state().waitOf(Wait.keyOf(lease.group(), Wait.Kind.RELEASE, lease.slot()));
    if (deadline != null) {
      OnDemoteDeadline policy =
          release.isRequest() ? OnDemoteDeadline.of(group.info().spec()) : OnDemoteDeadline.FORCE;
      wire.setRemainingMillis(view.remainingMillis(deadline))
          .setOnDeadline(Enums.onDeadline(policy));
    }
    return wire.build();
  }
}
