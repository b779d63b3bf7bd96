package io.baton.coordinator.service.extension;

import org.jspecify.annotations.Nullable;

/** A request that takes effect if a majority of the voters agrees. */
public sealed interface VoterRequest {

  String clusterId();

  /**
   * An agent's request to count its deadlines from now.
   *
   * @param agentId proves that the session is the agent's own, as it does on a stream
   * @param index the ticket's log index
   * @param voters the ticket's fingerprint of the voters
   * @param ttlMillis the shortest TTL that is extended; only for the status
   * @param remainingMillis for how much longer extensions can keep a lease; only for the status
   * @param unreportedFailure whether the agent has a failure or a stop that it could not report
   * @param caller null if a coordinator before 0.6.0 has received the request
   */
  record Extension(
      String clusterId,
      long session,
      String agentId,
      long index,
      long voters,
      long ttlMillis,
      long remainingMillis,
      boolean unreportedFailure,
      @Nullable Caller caller)
      implements VoterRequest {}

  /**
   * The client that has asked for an extension, as the receiving coordinator authenticated it.
   *
   * @param name the authenticated name, or an empty string
   * @param tokenHash the hash of the client's token, or an empty string if it presented none
   * @param checkedIndex the log index up to which that coordinator knew the accounts
   */
  record Caller(String name, String tokenHash, long checkedIndex) {}

  /**
   * A leader's request to confirm that no ticket up to the index was extended for {@code
   * quietNanos}, and to never extend one again.
   */
  record Barrier(String clusterId, long session, long index, long quietNanos)
      implements VoterRequest {}
}
