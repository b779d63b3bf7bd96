package io.baton.jepsen.checker;

/**
 * An admin API operation on one group, together with its result. Every write uses a unique TTL, so
 * the TTL identifies the write.
 */
public sealed interface GroupAction {
  /**
   * Creates the group. {@code revision} is the returned spec revision, or 0 if the name was taken.
   */
  record Create(long ttlMillis, long revision) implements GroupAction {}

  /**
   * Changes the group's TTL if {@code ifRevision} is 0 or equals the current spec revision. {@code
   * revision} is the returned spec revision, or 0 if the update was rejected.
   */
  record Update(long ttlMillis, long ifRevision, long revision) implements GroupAction {}

  /** Deletes the group. {@code done} is false if the group did not exist. */
  record Delete(boolean done) implements GroupAction {}

  /** Reads the group. {@code revision} is 0 if the group does not exist. */
  record Read(long ttlMillis, long revision) implements GroupAction {}
}
