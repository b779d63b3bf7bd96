package io.baton.agent.internal.protocol.extension;

/**
 * A request to extend a ticket, which any coordinator can confirm.
 *
 * @param number identifies the request within the agent
 * @param ttlMillis the shortest TTL that is extended
 * @param remainingMillis for how much longer extensions can keep all leases
 */
public record ExtensionRequest(
    long number,
    String clusterId,
    long session,
    String agentId,
    Ticket ticket,
    long ttlMillis,
    long remainingMillis) {}
