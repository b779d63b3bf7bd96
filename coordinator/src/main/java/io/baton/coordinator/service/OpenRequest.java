package io.baton.coordinator.service;

/**
 * The first message of an agent's stream.
 *
 * @param streamNumber a number that increases with every stream that the agent opens
 * @param session the session to resume, or 0 to open a new one
 * @param clusterId the id of the cluster that the agent expects, or an empty string if it accepts
 *     any
 */
public record OpenRequest(String agentId, long streamNumber, long session, String clusterId) {}
