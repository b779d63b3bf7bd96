package io.baton.coordinator.service.session;

/**
 * The first message of an agent's stream.
 *
 * @param streamNumber a number that increases with every stream that the agent opens
 * @param session the session to resume, or 0 to open a new one
 * @param clusterId the id of the cluster that the agent expects, or an empty string if it accepts
 *     any
 * @param account the account whose quota the new session counts against, or empty if there is none
 * @param forOneCommand whether the agent exists to run one command
 * @param canUseRelay whether the agent asks followers to relay its streams to the leader
 * @param obeysOverdue whether the agent interrupts overdue work without a revocation
 */
public record OpenRequest(
    String agentId,
    long streamNumber,
    long session,
    String clusterId,
    String account,
    boolean forOneCommand,
    boolean canUseRelay,
    boolean obeysOverdue) {
  /** Returns a copy that says whether the agent can use a relay, which its call's headers tell. */
  public OpenRequest withRelay(boolean canUse) {
    return new OpenRequest(
        agentId, streamNumber, session, clusterId, account, forOneCommand, canUse, obeysOverdue);
  }

  /** Returns a copy with the account of the authenticated caller. */
  public OpenRequest withAccount(String name) {
    return new OpenRequest(
        agentId, streamNumber, session, clusterId, name, forOneCommand, canUseRelay, obeysOverdue);
  }
}
