package io.baton.coordinator.rpc.auth;

import java.util.List;
import java.security.cert.X509Certificate;

/**
 * What a relaying follower knows about a client's connection, and the leader cannot see.
 *
 * @param certificates the chain that the follower has verified, or an empty list
 */
public record ClientOrigin(String address, boolean tls, List<X509Certificate> certificates) {}
