package io.baton.jepsen.checker;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Computes how far a new lease holder lags, for comparison with {@code max_lag}. At the grant, it
 * is compared with the positions of the other candidates. At the start, it is compared with the
 * position of the previous holder. A member that an operator names is exempt. Not thread-safe.
 */
final class LagChecker {
  private final Map<SlotName, Long> positions = new HashMap<>();

  /**
   * Returns how far the chosen member is behind the most advanced candidate, or 0 if the lag limit
   * does not apply to this grant.
   */
  long lagAtGrant(ObservedEvent grant, boolean byOperator) {
    Optional<ObservedEvent.Candidate> chosen =
        grant.chosen().filter(c -> isLagLimited(c, byOperator));
    if (chosen.isEmpty()) {
      positions.remove(grant.name());
      return 0;
    }
    long position = chosen.get().position();
    positions.put(grant.name(), position);
    return grant.candidates().stream().mapToLong(ObservedEvent.Candidate::position).max().orElse(0)
        - position;
  }

  private static boolean isLagLimited(ObservedEvent.Candidate chosen, boolean byOperator) {
    return switch (chosen.rule()) {
      case "LEAST_BAD" -> false;
      case "TARGET" -> !byOperator;
      default -> true;
    };
  }

  /**
   * Returns how far the new holder was behind the previous one. The result is 0 or negative if it
   * was not behind.
   */
  long lagAtStart(ObservedEvent start) {
    Long position = positions.remove(start.name());
    return position == null ? 0 : start.position() - position;
  }

  /** Clears all state. */
  void clear() {
    positions.clear();
  }
}
