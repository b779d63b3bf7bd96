package io.baton.coordinator.config;

/** The address that a port binds to, and the address that it advertises to other nodes. */
public record ListenerAddress(HostPort bind, HostPort advertise) {}
