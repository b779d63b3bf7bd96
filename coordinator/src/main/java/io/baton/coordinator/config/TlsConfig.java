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
 * A coordinator's files of TLS.
 *
 * @param coordinatorNames patterns of the names in coordinators' certificates
 */
public record TlsConfig(Path ca, Path cert, Path key, TlsMode mode, List<String> coordinatorNames) {
  public TlsConfig {
    coordinatorNames = List.copyOf(coordinatorNames);
  }

  /**
   * Reads the files.
   *
   * @throws IOException they can't be used, or other coordinators would refuse them
   */
  public TrustSettings read() throws IOException {
    return new TrustSettings(
        Credentials.of(ca, cert, key, this::requireCoordinator), mode, coordinatorNames);
  }

  private void requireCoordinator(Keys keys) throws CertificateException {
    String name = keys.ownName();
    if (!NamePattern.anyMatches(coordinatorNames, name)) {
      throw new CertificateException(
          "is of '" + name + "', which is none of tls.coordinator-names " + coordinatorNames);
    }
  }
}
