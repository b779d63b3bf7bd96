package io.baton.fence.jdbc;

import java.util.OptionalLong;

/**
 * A database session that holds, or waits for, a lock that the fence needs.
 *
 * @param session the database's id of the session
 * @param evidence what the dialect verifies once more immediately before it terminates the session
 * @param epoch the epoch of this resource that the session provably works under; empty if there is
 *     no proof, in which case the session is never terminated
 * @param details the session's user and state, for logs and errors
 */
record Blocker(long session, String evidence, OptionalLong epoch, String details) {
  boolean isEarlierThan(FenceToken token) {
    return epoch.isPresent() && epoch.getAsLong() < token.epoch();
  }

  boolean isLaterThan(FenceToken token) {
    return epoch.isPresent() && epoch.getAsLong() > token.epoch();
  }

  @Override
  public String toString() {
    String proof = epoch.isPresent() ? "epoch " + epoch.getAsLong() : "no known epoch";
    return "session " + session + " (" + proof + ", " + details + ")";
  }
}
