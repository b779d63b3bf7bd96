package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.StopRecord;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Classifies the end of a lease as a clean or a forced {@link StopRecord}. Null means unknown. */
final class StopClassifier {
  private StopClassifier() {}

  /**
   * Classifies a stop that the holder reported. Work that failed before the report did not finish
   * cleanly.
   */
  static @Nullable StopRecord reported(Lease lease, @Nullable StopRecord report) {
    Lease.Revocation revocation = lease.revocation();
    if (report == null || report.forced() || revocation == null) {
      return report;
    }
    ChangeCause trigger = revocation.trigger();
    if (trigger != null && trigger.isFailure()) {
      return StopRecord.forcedBecause(failedWhileStopping(trigger));
    }
    return isLoss(revocation.cause()) ? null : report;
  }

  /**
   * Classifies a lease that ends without a report. This is a forced stop if the holder was expected
   * to stop.
   */
  static @Nullable StopRecord unreported(ClusterInfo cluster, Lease lease, ChangeCause ending) {
    ChangeCause leaving = lease.leavingCause();
    if (!cluster.has(ReplayRule.GRACEFUL_RELEASES) || leaving == null || isLoss(leaving)) {
      return null;
    }
    return StopRecord.forcedBecause(
        ending == ChangeCause.FORCED
            ? "the holder did not report a stop within one TTL of the revocation"
            : failedWhileStopping(ending));
  }

  /**
   * Returns whether the cause means that the holder's work has already ended. That is true of every
   * failure except {@code UNHEALTHY}, where the holder is still running and is instructed to stop.
   */
  private static boolean isLoss(ChangeCause cause) {
    return cause.isFailure() && cause != ChangeCause.UNHEALTHY;
  }

  private static String failedWhileStopping(ChangeCause cause) {
    return "the holder failed before it had finished stopping: "
        + cause.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
