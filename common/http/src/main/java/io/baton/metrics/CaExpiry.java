package io.baton.metrics;

import io.baton.tls.Keys;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * Computes when the CA that a process depends on expires. Unrelated CAs in {@code ca.crt} are
 * ignored, because an old CA may expire without harm after a rotation.
 */
final class CaExpiry {
  private CaExpiry() {}

  /**
   * Returns the expiry of the CA that issued the process's certificate, or else of the CA that
   * expires last.
   */
  static Instant of(Keys keys) {
    List<X509Certificate> trusted = List.of(keys.trust().getAcceptedIssuers());
    List<X509Certificate> issuers =
        trusted.stream()
            .filter(ca -> keys.chain().stream().anyMatch(own -> hasIssued(ca, own)))
            .toList();
    return latest(issuers.isEmpty() ? trusted : issuers, trusted);
  }

  private static Instant latest(List<X509Certificate> alternatives, List<X509Certificate> trusted) {
    return alternatives.stream()
        .map(ca -> expiry(ca, trusted))
        .max(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  /** An intermediate CA expires no later than the CA above it. */
  private static Instant expiry(X509Certificate ca, List<X509Certificate> trusted) {
    Instant own = ca.getNotAfter().toInstant();
    List<X509Certificate> others =
        trusted.stream().filter(other -> !other.getPublicKey().equals(ca.getPublicKey())).toList();
    Instant above = latest(others.stream().filter(other -> hasIssued(other, ca)).toList(), others);
    return above.isBefore(own) ? above : own;
  }

  private static boolean hasIssued(X509Certificate ca, X509Certificate certificate) {
    if (!ca.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(ca.getPublicKey());
      return true;
    } catch (GeneralSecurityException notTheIssuer) {
      return false;
    }
  }
}
