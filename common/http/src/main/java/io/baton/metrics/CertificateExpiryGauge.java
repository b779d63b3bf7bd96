package io.baton.metrics;

import io.baton.tls.Credentials;

/** Exposes the time at which the certificate of this process expires. */
public final class CertificateExpiryGauge {
  private CertificateExpiryGauge() {}

  /**
   * Registers the gauge, which reports on the certificate in use at the time of each scrape. Does
   * nothing if the process has no certificate.
   */
  public static void register(Credentials credentials, MeterGroup meters) {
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
