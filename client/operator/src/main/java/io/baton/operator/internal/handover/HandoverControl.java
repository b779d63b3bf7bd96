package io.baton.operator.internal.handover;

import io.baton.health.GroupHealth;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.AbortHandoverRequest;
import io.baton.proto.v1.AbortHandoverResponse;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.ForceHandoverRequest;
import io.baton.proto.v1.ForceHandoverResponse;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.HandoverSelector;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.SlotName;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.util.Optional;

/**
 * Forces and aborts pending handovers. Its methods block, and only the thread that owns the client
 * may call them.
 */
public record HandoverControl(ClusterClient cluster) {
  /** Selects every lease that a drain request covers. */
  public static HandoverSelector selector(DrainRequest drain) {
    if (drain.hasZone()) {
      return HandoverSelector.newBuilder().setZone(drain.getZone()).build();
    }
    return drain.hasHost()
        ? HandoverSelector.newBuilder().setHost(drain.getHost()).build()
        : HandoverSelector.newBuilder().setMember(drain.getMember()).build();
  }

  public ForceHandoverResponse force(HandoverSelector selector, Actor actor) {
    ForceHandoverRequest request =
        ForceHandoverRequest.newBuilder().setSelector(selector).setActor(actor).build();
    return cluster.command((stub, id) -> stub.forceHandover(request.toBuilder().setId(id).build()));
  }

  /** Forces a lease over to the target, and returns false if the group's state forbids that now. */
  boolean tryForcedSwitchover(Lease lease, String target, Actor actor) {
    SwitchoverRequest.Builder request =
        SwitchoverRequest.newBuilder()
            .setGroup(lease.getGroup())
            .setSlot(lease.getSlot())
            .setFrom(lease.getMember())
            .setTo(target)
            .setForce(true)
            .setActor(actor);
    try {
      var _ = cluster.command((stub, id) -> stub.switchover(request.setId(id).build()));
      return true;
    } catch (CommandFailure failure) {
      if (failure.code() == ExitCode.PRECONDITION || failure.code() == ExitCode.NOT_FOUND) {
        return false;
      }
      throw failure;
    }
  }

  public AbortHandoverResponse abort(HandoverSelector selector, Actor actor) {
    AbortHandoverRequest request =
        AbortHandoverRequest.newBuilder().setSelector(selector).setActor(actor).build();
    return cluster.command((stub, id) -> stub.abortHandover(request.toBuilder().setId(id).build()));
  }

  /**
   * Forces the pending handover that a switchover request describes.
   *
   * @return the response that names the handover's move; empty if no such handover is pending
   */
  public Optional<SwitchoverResponse> forcePending(SwitchoverRequest switchover) {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(switchover.getGroup()).build();
    GetGroupResponse before = cluster.read(false, stub -> stub.getGroup(request));
    Optional<Lease> pending =
        before.getGroup().getLeasesList().stream().filter(l -> matches(switchover, l)).findFirst();
    if (pending.isEmpty()) {
      return Optional.empty();
    }
    SlotName.Builder slot =
        SlotName.newBuilder().setGroup(switchover.getGroup()).setSlot(switchover.getSlot());
    // The holder may have stopped since the read. In either case, the move has the outcome.
    var _ = force(HandoverSelector.newBuilder().setSlot(slot).build(), switchover.getActor());
    Lease lease = pending.get();
    return Optional.of(
        SwitchoverResponse.newBuilder()
            .setRevision(lease.getRelease().getRequestedAtRevision())
            .setFrom(lease.getMember())
            .setTo(lease.getRelease().getTarget())
            .setEpoch(lease.getEpoch())
            .build());
  }

  private static boolean matches(SwitchoverRequest switchover, Lease lease) {
    return lease.getSlot() == switchover.getSlot()
        && GroupHealth.isReleasing(lease)
        && lease.getRelease().getCause() != Cause.CAUSE_HANDOVER_ABORTED
        && (switchover.getFrom().isEmpty() || switchover.getFrom().equals(lease.getMember()))
        && (switchover.getTo().isEmpty()
            || switchover.getTo().equals(lease.getRelease().getTarget()));
  }
}
