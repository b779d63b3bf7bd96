package io.baton.jepsen.replication;

import java.time.Duration;
import java.util.Optional;

/**
 * What a fault's procedure saw, apart from pauses and losses.
 *
 * @param refused whether no replica was promoted, so that writes waited for the primary to return
 * @param rejoin how long the old primary took from its start to being a replica, if measured
 * @param problem what went wrong, or an empty string. For Baton, a problem fails the trial.
 */
record Observation(boolean refused, Optional<Duration> rejoin, String problem) {
  static final Observation NONE = new Observation(false, Optional.empty(), "");
  static final Observation REFUSED = new Observation(true, Optional.empty(), "");

  static Observation ofProblem(String problem) {
    return new Observation(false, Optional.empty(), problem);
  }
}
