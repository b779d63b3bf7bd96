package io.baton.coordinator.rpc.auth;

import java.security.cert.X509Certificate;
import java.util.List;

/**
 * What a relaying follower knows about a client's connection, and the leader cannot see.
 *
 * @param certificates the chain that the follower has verified, or an empty list
 */
public record ClientOrigin(String address, boolean tls, List<X509Certificate> certificates) {}
