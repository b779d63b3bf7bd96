package io.baton.coordinator.security;

import io.baton.coordinator.state.spec.NamePattern;
import io.baton.tls.Credentials;
import java.util.List;
import java.util.Locale;

/**
 * Defines how a coordinator authenticates clients and other coordinators.
 *
 * @param coordinatorNames the patterns that the names in coordinator certificates must match
 */
public record TrustSettings(Credentials credentials, TlsMode mode, List<String> coordinatorNames) {
  /** The settings without TLS, which trust every client. */
  public static final TrustSettings NONE =
      new TrustSettings(Credentials.NONE, TlsMode.ACCEPT, List.of());

  public TrustSettings {
    coordinatorNames = List.copyOf(coordinatorNames);
  }

  /** Returns whether unauthenticated clients are rejected. */
  public boolean requiresAuthentication() {
    return mode == TlsMode.REQUIRE;
  }

  /** Returns whether a certificate with this name belongs to a coordinator. */
  public boolean isCoordinator(String name) {
    return NamePattern.anyMatches(coordinatorNames, name);
  }

  /** Returns the credentials for connecting to other coordinators. */
  public Credentials outboundCredentials() {
    return mode == TlsMode.ACCEPT ? Credentials.NONE : credentials;
  }

  /** Returns the value of {@code tls.mode}, or an empty string if there is no certificate. */
  public String modeName() {
    return credentials().isSecure() ? mode().name().toLowerCase(Locale.ROOT) : "";
  }
}
