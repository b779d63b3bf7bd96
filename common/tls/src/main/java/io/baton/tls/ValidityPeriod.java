package io.baton.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The time during which a certificate is valid. */
public record ValidityPeriod(Instant from, Instant until) {
  private static final Duration MAX_RENEWAL_MARGIN = Duration.ofDays(30);

  /** Returns the validity of a certificate. */
  public static ValidityPeriod of(X509Certificate certificate) {
    return new ValidityPeriod(
        certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
  }

  /** Returns the certificate that ends a chain's validity. The chain must not be empty. */
  public static X509Certificate firstToExpire(List<X509Certificate> chain) {
    return Collections.min(chain, Comparator.comparing(each -> of(each).until()));
  }

  /**
   * Returns the time after which the coming expiry deserves a warning: 30 days before it, but only
   * in the last quarter of the lifetime. Short-lived certificates are renewed automatically,
   * usually when a third of their lifetime remains.
   */
  public Instant renewBy() {
    Duration quarter = Duration.between(from, until).dividedBy(4);
    return until.minus(quarter.compareTo(MAX_RENEWAL_MARGIN) < 0 ? quarter : MAX_RENEWAL_MARGIN);
  }
}
