package io.baton.coordinator.security;

import io.baton.coordinator.state.spec.NamePattern;
import io.baton.tls.Credentials;
import java.util.List;

/**
 * Whom a coordinator believes.
 *
 * @param coordinatorNames patterns of the names in coordinators' certificates
 */
public record TrustSettings(Credentials credentials, TlsMode mode, List<String> coordinatorNames) {
  /** Everybody, in plaintext. */
  public static final TrustSettings NONE =
      new TrustSettings(Credentials.NONE, TlsMode.ACCEPT, List.of());

  public TrustSettings {
    coordinatorNames = List.copyOf(coordinatorNames);
  }

  /** Whether who proves no name is refused. */
  public boolean requiresProof() {
    return mode == TlsMode.REQUIRE;
  }

  /** Whether a certificate of that name is a coordinator's. */
  public boolean isCoordinator(String name) {
    return NamePattern.anyMatches(coordinatorNames, name);
  }

  /** With which it connects to other coordinators. */
  public Credentials outward() {
    return mode == TlsMode.ACCEPT ? Credentials.NONE : credentials;
  }
}
