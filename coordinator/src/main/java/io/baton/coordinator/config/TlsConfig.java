package io.baton.coordinator.config;

import io.baton.coordinator.security.TlsMode;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.state.spec.NamePattern;
import io.baton.tls.Credentials;
import io.baton.tls.Keys;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.List;

/**
 * A coordinator's TLS settings.
 *
 * @param coordinatorNames the patterns that the names in coordinator certificates must match
 */
public record TlsConfig(Path ca, Path cert, Path key, TlsMode mode, List<String> coordinatorNames) {
  public TlsConfig {
    coordinatorNames = List.copyOf(coordinatorNames);
  }

  /**
   * Reads the TLS files.
   *
   * @throws IOException if they are invalid, or if other coordinators would reject the certificate
   */
  public TrustSettings read() throws IOException {
    return new TrustSettings(
        Credentials.of(ca, cert, key, this::requireCoordinator), mode, coordinatorNames);
  }

  private void requireCoordinator(Keys keys) throws CertificateException {
    String name = keys.ownName();
    if (!NamePattern.anyMatches(coordinatorNames, name)) {
      throw new CertificateException(
          "is issued to '"
              + name
              + "', which does not match tls.coordinator-names "
              + coordinatorNames);
    }
  }
}
