package io.baton.agent.internal.protocol.extension;

/**
 * Identifies an acknowledged renewal or join, so that the agent can ask to extend it.
 *
 * @param index the log index of the acknowledged round
 * @param voters identifies the coordinators that can extend it
 * @param maxTtlMillis how far extensions may move a deadline, from the acknowledged request on
 */
public record Ticket(long index, long voters, long maxTtlMillis) {}
