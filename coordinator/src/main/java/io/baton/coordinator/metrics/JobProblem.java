package io.baton.coordinator.metrics;

import io.baton.coordinator.state.model.HistoryEvent;
import java.util.Optional;

/** The values of the label {@code problem} of the job metrics. */
enum JobProblem {
  FAILED,
  INTERRUPTED,
  MISSED;

  /** Returns the problem that an event reports, if any. */
  static Optional<JobProblem> of(HistoryEvent event) {
    return switch (event.type()) {
      case JOB_FAILED -> Optional.of(FAILED);
      case JOB_INTERRUPTED -> Optional.of(INTERRUPTED);
      case JOB_MISSED -> Optional.of(MISSED);
      default -> Optional.empty();
    };
  }
}
