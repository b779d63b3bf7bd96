package io.baton.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides when a process logs that its own certificate expires: daily, and at the expiry. Not
 * thread-safe.
 */
final class ExpiryReminder {
  private static final Duration REPEAT_AFTER = Duration.ofDays(1);

  private String lastWarning = "";
  private Instant lastWarnedAt = Instant.EPOCH;

  /** Returns the warning to log now, if any. */
  Optional<String> check(X509Certificate certificate, Instant now) {
    ValidityPeriod period = ValidityPeriod.of(certificate);
    if (!now.isAfter(period.renewBy())) {
      return Optional.empty();
    }
    String warning =
        "the certificate %s %s at %s, after which new connections fail; replace its files, which needs no restart"
            .formatted(
                certificate.getSubjectX500Principal(),
                now.isAfter(period.until()) ? "has expired" : "expires",
                period.until());
    if (warning.equals(lastWarning) && now.isBefore(lastWarnedAt.plus(REPEAT_AFTER))) {
      return Optional.empty();
    }
    lastWarning = warning;
    lastWarnedAt = now;
    return Optional.of(warning);
  }
}
