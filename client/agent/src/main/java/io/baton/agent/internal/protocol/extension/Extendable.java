package io.baton.agent.internal.protocol.extension;

/**
 * The last acknowledgement of a membership, which extensions can prolong (protocol rule 21).
 *
 * @param ttlMillis the acknowledged TTL. Extensions use it even if the group's TTL has changed
 * @param limit the deadline that no extension may exceed
 */
public record Extendable(
    String group, long joinRevision, Ticket ticket, long ttlMillis, long limit) {}
