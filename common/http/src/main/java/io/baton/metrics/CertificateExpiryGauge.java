package io.baton.metrics;

import io.baton.tls.Credentials;
import java.time.Instant;
import java.util.function.Supplier;

/** Exposes the times at which the certificate of this process and its CA expire. */
public final class CertificateExpiryGauge {
  private CertificateExpiryGauge() {}

  /**
   * Registers the gauges, which report on the files in use at the time of each scrape. A gauge is
   * omitted if the process has no certificate, or no CA.
   */
  public static void register(Credentials credentials, MeterGroup meters) {
    if (credentials.isSecure()) {
      Supplier<Instant> expiry = credentials.cachePerKeys(CaExpiry::of);
      meters.gauge(
          "baton_ca_end_timestamp_seconds",
          "Expiry time of the CA that this process depends on.",
          () -> (double) expiry.get().getEpochSecond());
    }
    if (credentials.canServe()) {
      meters.gauge(
          "baton_certificate_end_timestamp_seconds",
          "Earliest expiry time in the certificate chain of this process.",
          () ->
              credentials.keys().chain().stream()
                  .mapToDouble(
                      certificate -> certificate.getNotAfter().toInstant().getEpochSecond())
                  .min()
                  .orElse(Double.NaN));
    }
  }
}
