package io.baton.coordinator.config;

import io.baton.files.Quantities;
import java.time.Duration;

/**
 * The coordinator's timing. The election timeout is the range of how long a follower waits for its
 * leader before it starts an election. Half of its default would be below the pause of a full
 * garbage collection under load. A longer one needs fewer heartbeats, but delays the replacement of
 * a frozen leader.
 */
public record TimingConfig(Duration electionMin, Duration electionMax) {
  static final String ELECTION = "timing.election-timeout";
  private static final Duration MIN_TIMEOUT = Duration.ofMillis(100);
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);

  public TimingConfig {
    if (electionMin.compareTo(MIN_TIMEOUT) < 0 || electionMax.compareTo(MAX_TIMEOUT) > 0) {
      throw new ConflictingSettingsException(
          ELECTION
              + " must be between "
              + Quantities.text(MIN_TIMEOUT)
              + " and "
              + Quantities.text(MAX_TIMEOUT),
          ELECTION);
    }
    if (electionMin.multipliedBy(3).dividedBy(2).compareTo(electionMax) > 0) {
      throw new ConflictingSettingsException(
          ELECTION
              + ": the maximum must be at least 1.5 times the minimum, or elections keep colliding",
          ELECTION);
    }
  }
}
