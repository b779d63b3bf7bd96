package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.StopRecord;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Classifies the end of a lease as a clean or a forced {@link StopRecord}. Null means unknown. */
final class StopClassifier {
  private StopClassifier() {}

  /** The holder reported a stop. Work that failed before the report did not finish cleanly. */
  static @Nullable StopRecord reported(Lease lease, @Nullable StopRecord report) {
    Lease.Revocation revocation = lease.revocation();
    if (report == null || report.forced() || revocation == null) {
      return report;
    }
    Cause trigger = revocation.trigger();
    if (trigger != null && trigger.isFailure()) {
      return StopRecord.forcedBecause(failedWhileStopping(trigger));
    }
    return isLoss(revocation.cause()) ? null : report;
  }

  /** The lease ends without a report. That is a forced stop if the holder was expected to stop. */
  static @Nullable StopRecord unreported(ClusterInfo cluster, Lease lease, Cause ending) {
    Cause leaving = lease.leavingCause();
    if (!cluster.hasReleases() || leaving == null || isLoss(leaving)) {
      return null;
    }
    return StopRecord.forcedBecause(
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
