package io.baton.coordinator.config;

import io.baton.files.Quantities;
import java.time.Duration;

/**
 * The range of the election timeout: how long a follower waits for its leader before it starts an election.
 */
public record TimingConfig(Duration electionMin, Duration electionMax) {
  static final String ELECTION = "timing.election-timeout";
  private static final Duration SMALLEST = Duration.ofMillis(100);
  private static final Duration LARGEST = Duration.ofSeconds(30);

  public TimingConfig {
    if (electionMin.compareTo(SMALLEST) < 0 || electionMax.compareTo(LARGEST) > 0) {
      throw new ConflictingSettingsException(
          ELECTION + " must be between " + Quantities.text(SMALLEST) + " and " + Quantities.text(LARGEST),
          ELECTION);
    }
    if (electionMin.multipliedBy(3).dividedBy(2).compareTo(electionMax) > 0) {
      throw new ConflictingSettingsException(
          ELECTION + ": the maximum must be at least 1.5 times the minimum, or elections keep colliding",
          ELECTION);
    }
  }
}
