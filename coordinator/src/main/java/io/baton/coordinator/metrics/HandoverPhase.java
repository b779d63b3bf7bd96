package io.baton.coordinator.metrics;

import io.baton.coordinator.state.model.HandoverRecord;

/**
 * The times of a handover, as {@code baton history --handovers} shows them: how long the holder had
 * been silent, and four moments that count from when the cluster learnt of it.
 */
enum HandoverPhase {
  SILENT,
  DECIDED,
  FREED,
  GRANTED,
  ACTIVE,
  /** From the holder's last word, or else from the detection, until the next one is active. */
  TOTAL;

  /** Whether that handover had it: not every holder falls silent. */
  boolean isIn(HandoverRecord record) {
    return this != SILENT || record.silentMillis() > 0;
  }

  /** Below 0 where another leader's clock was behind. */
  long millisOf(HandoverRecord record) {
    return switch (this) {
      case SILENT -> record.silentMillis();
      case DECIDED -> record.decidedMillis() - record.detectedMillis();
      case FREED -> record.freedMillis() - record.detectedMillis();
      case GRANTED -> record.grantedMillis() - record.detectedMillis();
      case ACTIVE -> record.activeMillis() - record.detectedMillis();
      // Silence is measured up to the end of the lease, and may have begun after the detection.
      case TOTAL ->
          Math.max(record.silentMillis(), FREED.millisOf(record))
              + record.activeMillis()
              - record.freedMillis();
    };
  }
}
