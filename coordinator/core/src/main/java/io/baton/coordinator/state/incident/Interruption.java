package io.baton.coordinator.state.incident;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.policy.HolderFault;
import io.baton.coordinator.state.replica.HolderActivity;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.files.internal.fitness.Fitness;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the state shows about work that has stopped under a started lease. Pure.
 *
 * @param lastWorkedMillis when the work was last known to run, or 0 if only its member knows
 * @param certain whether the work is known not to run now
 */
record Interruption(IncidentCause cause, String detail, long lastWorkedMillis, boolean certain) {

  /** Returns why the work under a lease that still exists does not run, or null if it may. */
  static @Nullable Interruption under(ClusterState state, Group group, Lease lease, long now) {
    Member holder = group.holder(lease);
    for (Condition each : holder == null ? List.<Condition>of() : holder.conditions()) {
      IncidentCause cause = causeOf(each);
      if (cause != null) {
        return new Interruption(cause, each.text(), 0, true);
      }
    }
    ChangeCause failure = failureOf(lease);
    if (failure != null) {
      return ofLoss(state, group, lease, failure, now);
    } else if (HolderActivity.isRestarting(group, lease)) {
      return new Interruption(IncidentCause.SERVICE_RESTARTED, "", 0, true);
    }
    return HolderFault.of(lease, holder) == HolderFault.NOT_STOPPED
        ? new Interruption(IncidentCause.HANDOVER, "", leavingSince(lease, now), false)
        : null;
  }

  /**
   * Returns why a lease is lost. A failing check alone is no interruption, because the service may
   * work in part. Once the lease is lost for it, the work counts as doubtful since its last pass.
   */
  static Interruption ofLoss(
      ClusterState state, Group group, Lease lease, ChangeCause cause, long now) {
    Member holder = group.holder(lease);
    Lease.Revocation revocation = lease.revocation();
    String detail = revocation == null ? "" : revocation.detail();
    ChangeCause why = revocation == null ? cause : revocation.cause();
    Session session = state.session(lease.session());
    long since = leavingSince(lease, now);
    long lastWorked =
        cause == ChangeCause.STOPPED
            ? since
            : Math.min(since, session == null ? 0 : session.aliveMillis());
    boolean unhealthy = holder != null && holder.fitness().isUnhealthy();
    if (why == ChangeCause.UNHEALTHY || (why == ChangeCause.FAILOVER && unhealthy)) {
      return new Interruption(IncidentCause.UNHEALTHY, detail, 0, false);
    }
    Availability log = state.incidents().availability();
    long ttlMillis = group.info().spec().ttlMillis();
    return switch (cause) {
      case SERVICE_FAILED, PROMOTION_FAILED ->
          new Interruption(IncidentCause.WORK_CRASHED, detail, 0, false);
      case CRASHED, PROVEN_DEAD, SUPERSEDED ->
          new Interruption(IncidentCause.MEMBER_DIED, "", lastWorked, false);
      case SESSION_EXPIRED, DISCONNECTED ->
          new Interruption(
              log.explains(lastWorked, ttlMillis)
                  ? IncidentCause.OUTAGE
                  : IncidentCause.MEMBER_LOST,
              "",
              lastWorked,
              false);
      case LAPSED ->
          log.explains(now - ttlMillis / 2, ttlMillis)
              ? new Interruption(IncidentCause.OUTAGE, "", log.outageFromMillis(), false)
              : new Interruption(IncidentCause.LEASE_LAPSED, "", 0, false);
      default -> new Interruption(IncidentCause.HANDOVER, "", lastWorked, false);
    };
  }

  /** Returns the failure for which a lease is revoked, even during a planned move, or null. */
  static @Nullable ChangeCause failureOf(Lease lease) {
    Lease.Revocation revocation = lease.revocation();
    if (revocation == null) {
      return null;
    }
    ChangeCause trigger = revocation.trigger();
    if (trigger != null && trigger.isFailure()) {
      return trigger;
    }
    return revocation.cause().isFailure() ? revocation.cause() : null;
  }

  private static @Nullable IncidentCause causeOf(Condition condition) {
    if (Fitness.of(condition) == Fitness.HUNG) {
      return IncidentCause.WORK_HUNG;
    } else if (condition.is(Source.WORK, Kind.CRASHED)) {
      return IncidentCause.WORK_CRASHED;
    }
    return condition.is(Source.WORK, Kind.FAILING) ? IncidentCause.WORK_FAILED : null;
  }

  /** Returns since when the holder may have been stopping. */
  private static long leavingSince(Lease lease, long now) {
    GracefulRelease release = lease.release();
    Lease.Revocation revocation = lease.revocation();
    return release != null ? release.atMillis() : revocation != null ? revocation.atMillis() : now;
  }
}
