package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.files.internal.WorkVerdict;
import io.baton.proto.v1.HolderFault;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the holder of a started lease is known not to do the work. The result travels
 * with the lease, so that the CLI, the status page and the metrics agree. Pure.
 */
public final class HolderFaults {

  private HolderFaults() {}

  /** Returns the holder's fault. A failing health check is none, because the service may work. */
  public static HolderFault of(Lease lease, @Nullable Member holder) {
    if (holder == null || !lease.started()) {
      return HolderFault.HOLDER_FAULT_UNSPECIFIED;
    }
    boolean unhealthy = holder.readiness() == MemberReadiness.UNHEALTHY;
    if (unhealthy && WorkVerdict.isHang(holder.readinessDetail())) {
      return HolderFault.HOLDER_FAULT_HANGS;
    }
    Lease.Revocation revocation = lease.revocation();
    boolean failedAgain = revocation != null && revocation.cause().isFailureOfWork();
    return holder.startFailed() && lease.unconfirmed() && (failedAgain || !unhealthy)
        ? HolderFault.HOLDER_FAULT_KEEPS_FAILING
        : HolderFault.HOLDER_FAULT_UNSPECIFIED;
  }
}
