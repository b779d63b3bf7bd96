package io.baton.jepsen.checker;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Computes how far a new lease holder lags, for comparison with {@code max_lag}. At the grant, it
 * is compared with the positions of the other candidates. At the start, it is compared with the
 * position of the previous holder. The manual exempts a member that an operator names, and an
 * unhealthy one that is tried as a last resort. Not thread-safe.
 */
final class LagChecker {
  private final Map<SlotName, Long> positions = new HashMap<>();
  private final Map<String, String> readiness = new HashMap<>();

  /** The member that an operator's failover has named for each slot's next grant. */
  private final Map<SlotName, String> named = new HashMap<>();

  private boolean hasGap;

  /** Processes an event. For a grant, call this after {@link #lagAtGrant}. */
  void onEvent(ObservedEvent change) {
    switch (change.type()) {
      case "MEMBER_JOINED", "READINESS_CHANGED" ->
          readiness.put(change.group() + "/" + change.member(), change.readiness());
      case "FAILOVER_APPROVED", "LEASE_REVOKED" -> {
        if (change.cause().equals("FAILOVER")) {
          named.put(change.name(), change.details().getOrDefault("target", ""));
        }
      }
      case ObservedEvent.GRANT -> named.remove(change.name());
      default -> {}
    }
  }

  /**
   * Returns how far the chosen member is behind the most advanced candidate, or 0 if the lag limit
   * does not apply to this grant.
   */
  long lagAtGrant(ObservedEvent grant) {
    Optional<ObservedEvent.Candidate> chosen = isExempt(grant) ? Optional.empty() : grant.chosen();
    if (chosen.isEmpty()) {
      positions.remove(grant.name());
      return 0;
    }
    long position = chosen.get().position();
    positions.put(grant.name(), position);
    return grant.candidates().stream().mapToLong(ObservedEvent.Candidate::position).max().orElse(0)
        - position;
  }

  private boolean isExempt(ObservedEvent grant) {
    String reported = readiness.get(grant.group() + "/" + grant.member());
    return grant.member().equals(named.get(grant.name()))
        || (reported == null ? hasGap : reported.equals("UNHEALTHY"));
  }

  /**
   * Returns how far the new holder was behind the previous one. The result is 0 or negative if it
   * was not behind.
   */
  long lagAtStart(ObservedEvent start) {
    Long position = positions.remove(start.name());
    return position == null ? 0 : start.position() - position;
  }

  /** Clears all state after a gap in the history. */
  void clear() {
    hasGap = true;
    readiness.clear();
    named.clear();
    positions.clear();
  }
}
