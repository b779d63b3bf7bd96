package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.files.internal.WorkVerdict;
import org.jspecify.annotations.Nullable;

/**
 * Why the holder of a started lease is known not to do the work. The CLI, the status page and the
 * metrics all display this one answer. No decision depends on it, so it needs no feature level.
 */
public enum HolderFault {
  /** No fault is known. A failing health check is none, because the service may still work. */
  NONE,
  /** The work under the role is stuck or has stalled. */
  HANGS,
  /** The member's previous start has failed, and this one is not confirmed yet. */
  KEEPS_FAILING,
  /** The holder takes no new work, and its old work has not stopped after its interrupt. */
  NOT_STOPPED;

  public static HolderFault of(Lease lease, @Nullable Member holder) {
    if (!lease.started()) {
      return NONE;
    }
    Lease.Revocation revocation = lease.revocation();
    if (holder == null) {
      return revocation != null && WorkVerdict.isHang(revocation.detail()) ? HANGS : NONE;
    }
    if (holder.reportsHang()) {
      return HANGS;
    }
    if (hasNotStopped(lease.pendingRelease(), holder)) {
      return NOT_STOPPED;
    }
    boolean unhealthy = holder.readiness() == MemberReadiness.UNHEALTHY;
    boolean failedAgain = revocation != null && revocation.cause().isFailureOfWork();
    return holder.startFailed() && lease.unconfirmed() && (failedAgain || !unhealthy)
        ? KEEPS_FAILING
        : NONE;
  }

  /** Only the holder knows that a stop is overdue if it has begun the release, or outlasts one. */
  private static boolean hasNotStopped(@Nullable GracefulRelease release, Member holder) {
    return release != null
        && (release.isStalled()
            || (!release.isRequest()
                && WorkVerdict.NOT_STOPPED.isCodeOf(holder.readinessDetail())));
  }
}
