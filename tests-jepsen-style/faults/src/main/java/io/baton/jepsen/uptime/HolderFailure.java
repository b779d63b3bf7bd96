package io.baton.jepsen.uptime;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.checker.SlotName;
import io.baton.proto.v1.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A fault that was injected into a holder, and that entitles a successor to its slots.
 *
 * @param epochs the epoch of each affected slot
 * @param recoveredNanos when the cluster had last recovered from all earlier faults
 */
public record HolderFailure(
    Kind kind, Holder holder, Map<Integer, Long> epochs, long nanos, long recoveredNanos) {
  /** A way to fail. */
  public enum Kind {
    DEAD(0),
    FROZEN(0),
    REVOKED(0),
    /** The service has called {@code GroupHandle.fail}. */
    FAILED(0),
    /** The health check fails. */
    ILL(1_500),
    /** The monitored loop has stalled. */
    HUNG(3_500);

    private final long verdictMillis;

    Kind(long verdictMillis) {
      this.verdictMillis = verdictMillis;
    }

    /** Returns the time that the test service's health checks need to notice the failure. */
    long verdictNanos() {
      return TimeUnit.MILLISECONDS.toNanos(verdictMillis);
    }

    boolean isUnhealthy() {
      return this == ILL || this == HUNG;
    }

    /** Returns whether only the holder can tell the coordinators of the failure. */
    boolean needsReport() {
      return isUnhealthy() || this == FAILED;
    }
  }

  /**
   * A member of a group that fails over automatically.
   *
   * @param others the other members of the group
   */
  public record Holder(String member, String group, GroupSpec spec, List<String> others) {}

  /**
   * Returns the time by which each of the slots was written under a newer epoch, or {@link
   * Long#MAX_VALUE}.
   */
  public long replacedNanos(ActiveIntervals work) {
    return epochs.entrySet().stream()
        .mapToLong(held ->
            work.intervals(new SlotName(holder.group(), held.getKey())).stream()
                .filter(interval -> interval.epoch() > held.getValue())
                .mapToLong(ActiveIntervals.Interval::fromNanos)
                .min()
                .orElse(Long.MAX_VALUE))
        .max()
        .orElse(Long.MIN_VALUE);
  }
}
