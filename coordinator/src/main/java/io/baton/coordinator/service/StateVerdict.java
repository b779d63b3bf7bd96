package io.baton.coordinator.service;

/**
 * The result of comparing one voter's state with that of the other voters.
 *
 * @param index the log index at which the states were compared
 */
public record StateVerdict(Kind kind, long index) {
  /** The possible results. */
  public enum Kind {
    /** A majority of all voters has the same state, or no voter has another one. */
    MATCHES,
    /** Another voter has a different state, and no majority shows which one is wrong. */
    DISPUTED,
    /** A majority of all voters agrees on another state. */
    DIVERGED
  }

  /** Returns whether the voter's state is wrong, or may be wrong. */
  public boolean isMismatch() {
    return kind != Kind.MATCHES;
  }
}
