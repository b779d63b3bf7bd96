package io.baton.coordinator.state;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Classifies the end of a lease as a clean or a forced {@link Stop}. Null means unknown. */
final class Stops {
  private Stops() {}

  /** The holder reported a stop. Work that failed before the report did not finish cleanly. */
  static @Nullable Stop reported(Lease lease, @Nullable Stop report) {
    Lease.Revocation revocation = lease.revocation();
    if (report == null || report.forced() || revocation == null) {
      return report;
    }
    Cause trigger = revocation.trigger();
    if (trigger != null && trigger.isFailure()) {
      return Stop.forcedBecause(failedWhileStopping(trigger));
    }
    return isLoss(revocation.cause()) ? null : report;
  }

  /** The lease ends without a report. That is a forced stop if the holder was expected to stop. */
  static @Nullable Stop unreported(ClusterInfo cluster, Lease lease, Cause ending) {
    Cause leaving = lease.leavingCause();
    if (!cluster.hasReleases() || leaving == null || isLoss(leaving)) {
      return null;
    }
    return Stop.forcedBecause(
        ending == Cause.FORCED
            ? "the holder did not report a stop within one TTL of the revocation"
            : failedWhileStopping(ending));
  }

  /** An unhealthy holder is told to stop. After any other failure, its work has already ended. */
  private static boolean isLoss(Cause cause) {
    return cause.isFailure() && cause != Cause.UNHEALTHY;
  }

  private static String failedWhileStopping(Cause cause) {
    return "the holder failed before it had finished stopping: "
        + cause.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
