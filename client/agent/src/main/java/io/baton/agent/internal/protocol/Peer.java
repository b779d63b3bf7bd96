package io.baton.agent.internal.protocol;

/**
 * One incarnation of another member.
 *
 * @param address the host:port of that member's peer port
 */
public record Peer(String member, String incarnation, String address) {}
