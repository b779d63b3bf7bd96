package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import org.jspecify.annotations.Nullable;

/**
 * Why the holder of a started lease is known not to do the work. The CLI, the status page and the
 * metrics all display this one answer. No decision depends on it, so it needs no feature level.
 */
public enum HolderFault {
  /** No fault is known. A failing health check is none, because the service may still work. */
  NONE,
  /** The work under the role is hung. */
  HANGS,
  /** The work fails as a whole, or is in a crash loop and has not completed its current start. */
  KEEPS_FAILING,
  /** The holder takes no new work, and its old work has not stopped after its interrupt. */
  NOT_STOPPED;

  /** Returns the fault. The holder is null if another process has replaced it. */
  public static HolderFault of(Lease lease, @Nullable Member holder) {
    if (!lease.started()) {
      return NONE;
    }
    if (holder == null) {
      Lease.Revocation revocation = lease.revocation();
      return revocation != null && revocation.cause().isFailure() ? KEEPS_FAILING : NONE;
    }
    if (holder.fitness() == Fitness.HUNG) {
      return HANGS;
    }
    // Only the holder knows that a stop is overdue if it has begun the release, or outlasts one.
    GracefulRelease release = lease.pendingRelease();
    if (release != null
        && (release.isStalled() || (!release.isRequest() && holder.has(Source.STOP, Kind.HUNG)))) {
      return NOT_STOPPED;
    }
    boolean starting = lease.unconfirmed() || holder.isStarting();
    return holder.has(Source.WORK, Kind.FAILING)
            || holder.has(Source.WORK, Kind.CRASHED)
            || (starting && holder.trackRecord().isLooping())
        ? KEEPS_FAILING
        : NONE;
  }
}
