package io.baton.coordinator.metrics;

import io.baton.coordinator.state.model.HandoverRecord;

/**
 * The phases of a handover, as {@code baton history --handovers} shows them: how long the holder
 * had been silent, and four milestones measured from the time at which the cluster detected the
 * need for the handover.
 */
enum HandoverPhase {
  SILENT,
  DECIDED,
  FREED,
  GRANTED,
  ACTIVE,
  /**
   * The time from the last contact with the holder, or otherwise from detection, until the new
   * holder is active.
   */
  TOTAL;

  /**
   * Returns whether the handover had this phase. Not every handover starts with a silent holder.
   */
  boolean occursIn(HandoverRecord record) {
    return this != SILENT || record.silentMillis() > 0;
  }

  /**
   * Returns the duration of this phase. It can be negative if the leader changed and the new
   * leader's clock was behind.
   */
  long millisOf(HandoverRecord record) {
    return switch (this) {
      case SILENT -> record.silentMillis();
      case DECIDED -> record.decidedMillis() - record.detectedMillis();
      case FREED -> record.freedMillis() - record.detectedMillis();
      case GRANTED -> record.grantedMillis() - record.detectedMillis();
      case ACTIVE -> record.activeMillis() - record.detectedMillis();
      // The silent period is measured up to the end of the lease, and may start after detection.
      case TOTAL ->
          Math.max(record.silentMillis(), FREED.millisOf(record))
              + record.activeMillis()
              - record.freedMillis();
    };
  }
}
