package io.baton.coordinator.metrics;

import io.baton.coordinator.state.model.HandoverRecord;

/**
 * The phases of a handover, as the coordinators saw them. Detection is the time at which the
 * cluster detected the need for the handover. None of them is the downtime, which only an incident
 * has.
 */
enum HandoverPhase {
  /** From the last contact with the old holder until its lease ended. */
  SILENT,
  /** From detection until the handover was decided. */
  DECIDED,
  /** From detection until the old lease ended. */
  FREED,
  /** From detection until the new lease was granted. */
  GRANTED,
  /** From detection until the new holder was active. */
  ACTIVE,
  /**
   * From the start of the handover until the new holder was active. The start is the earlier of
   * detection and the beginning of {@link #SILENT}.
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
      // SILENT and FREED both end with the old lease, so the longer one has the earlier start.
      case TOTAL ->
          Math.max(record.silentMillis(), FREED.millisOf(record))
              + record.activeMillis()
              - record.freedMillis();
    };
  }
}
