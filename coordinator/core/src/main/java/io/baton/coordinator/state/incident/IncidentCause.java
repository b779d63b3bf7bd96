package io.baton.coordinator.state.incident;

/** The first cause of an {@link Incident}. */
public enum IncidentCause {
  /** An operator, a policy or the holder itself moved the role. */
  HANDOVER,
  /** The work exited or threw an exception. */
  WORK_CRASHED,
  /** The work kept running, but failed as a whole. */
  WORK_FAILED,
  /** The work hung. */
  WORK_HUNG,
  /** A health check failed, or the service declared itself unhealthy. */
  UNHEALTHY,
  /** The member's process died, or another process replaced it. */
  MEMBER_DIED,
  /** The member stopped renewing its lease, and has not said why. */
  MEMBER_LOST,
  /** The member's process lived, but could not renew its lease in time. */
  LEASE_LAPSED,
  /** The coordinators were unavailable for longer than the lease lasted. */
  OUTAGE,
  /** The cluster was restored from a backup. */
  RESTORE,
  /** A replicated service was restarted. */
  SERVICE_RESTARTED;

  /** Returns whether the member was alive and connected, and has reported the failure itself. */
  boolean isFailureOfWork() {
    return this == WORK_CRASHED || this == WORK_FAILED || this == WORK_HUNG || this == UNHEALTHY;
  }

  /** Returns whether the cluster has merely lost sight of the holder, which may still work. */
  boolean isAbsence() {
    return this == MEMBER_LOST || this == OUTAGE || this == RESTORE;
  }
}
