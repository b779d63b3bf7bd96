package io.baton.bridge;

/**
 * The leader election that a service used before Baton, and that its old instances still take part
 * in. Implement this interface to use a {@link Bridge} with an election that has no built-in
 * adapter.
 */
@FunctionalInterface
public interface OldElection {
  /**
   * Joins the election in the same way as an old instance, without waiting for the result.
   *
   * @return the candidacy, which the bridge withdraws when the member becomes passive
   * @throws Exception if the election cannot be joined; the member's activation then fails
   */
  Candidacy enter() throws Exception;

  /**
   * One participation in the election, which lasts until it is withdrawn. Implementations must be
   * thread-safe.
   */
  interface Candidacy {
    /** Returns whether this instance is currently the leader. This method must not block. */
    boolean leads();

    /** Leaves the election, so that another instance can become the leader. */
    void withdraw() throws Exception;
  }
}
